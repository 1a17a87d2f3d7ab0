import type { CauseDefinition } from '../../define-cause.ts'

/** Logins, permissions and the parameters of a call. */
export const access: readonly CauseDefinition[] = [
  {
    id: 'token-policy',
    match: /the datacenter token policy/,
    en: [
      'the datacenter’s token policy forbids this',
      'The policy can demand an expiry date or privilege separation, and limit a token’s lifetime or its extension.',
      'Change the token as the line says, or the policy in the datacenter’s options.',
    ],
    zh: [
      '数据中心的令牌策略不允许此操作',
      '该策略可以要求设置过期日期或特权分离，也可以限制令牌的有效期及其延长。',
      '请按该行的提示修改令牌，或在数据中心的选项中修改策略。',
    ],
    manual: 'request',
    examples: ['generating token failed: the datacenter token policy requires an expiration date'],
  },
  {
    id: 'root-required',
    match: [
      /only root can |only allowed for root@pam|Only root may use|user != root@pam|is only possible for root/i,
      /Only root may set|only root@pam (?:can|may)|root-only command/,
    ],
    en: [
      'only root@pam may do this',
      'No role grants it, and API tokens of root do not count.',
      'Log in as root@pam with its password, or use a resource mapping or a storage volume instead.',
    ],
    zh: [
      '只有 root@pam 可以执行此操作',
      '任何角色都无法授予此权限，root 的 API 令牌也不行。',
      '请使用 root@pam 及其密码登录，或改用资源映射、存储卷。',
    ],
    manual: 'secret',
    examples: [
      "only root can set 'args' config",
      'configuring device passthrough is only allowed for root@pam',
      'Only root may use this option.',
      'Permission check failed (user != root@pam)',
      "restoring 'mp0' to bind mount is only possible for root",
      'Only root may set this option.',
      "only root@pam can set 'romfile' option",
      "root-only command 'drive_add'",
    ],
  },
  {
    id: 'permission-missing',
    match: /permission check failed|missing privileges to access|missing permissions '/i,
    en: [
      'a permission is missing',
      'The user or token may not do this.',
      'Grant the privilege on the path that the line names. A token with privilege separation needs it too.',
    ],
    zh: [
      '缺少权限',
      '该用户或令牌无权执行此操作。',
      '请在该行所指的路径上授予相应权限。启用了权限分离的令牌也需要单独授权。',
    ],
    manual: 'secret',
    examples: [
      'Permission check failed (/sdn/zones/localnetwork/vmbr0, SDN.Use)',
      'missing privileges to access nas:210/vm-210-disk-0.raw',
      "missing permissions 'Datastore.Backup' on '/datastore/main'",
    ],
  },
  {
    id: 'login-refused',
    match:
      /authentication failure|401 (?:Unauthorized|No ticket|invalid token|no such (?:user|token))|invalid PVE ticket/,
    rank: 'symptom',
    en: [
      'the login was refused',
      'The password or token is wrong, a second factor is needed, or the session has expired.',
      'Check the user, its realm and the secret, and that the nodes’ clocks agree.',
    ],
    zh: [
      '登录被拒绝',
      '密码或令牌有误、需要第二因素，或登录会话已过期。',
      '请检查用户、领域和密钥，并确认各节点的时钟一致。',
    ],
    manual: 'secret',
    examples: ['TASK ERROR: 401 authentication failure', '401 No ticket', '401 permission denied - invalid PVE ticket'],
  },
  {
    id: 'config-changed-meanwhile',
    match: /detected modified configuration|file changed? by other user/,
    overrides: ['download-checksum-wrong'],
    en: [
      'the configuration was changed in the meantime',
      'PVE refuses to overwrite a newer version.',
      'Reload the settings, and make the change again.',
    ],
    zh: ['配置在此期间已被更改', 'PVE 拒绝覆盖较新的版本。', '请重新加载设置，然后再次更改。'],
    manual: 'request',
    examples: [
      'checksum mismatch (file change by other user?)',
      'detected modified configuration - file changed by other user? Try again.',
    ],
  },
  {
    id: 'ssh-key-invalid',
    match: /SSH public key validation error|sshkeys.{0,30}invalid urlencoded/,
    en: [
      'the SSH public key is not valid',
      'The key is cut, wrapped, or wrongly encoded.',
      'Enter one key per line in OpenSSH’s format. API clients must URL-encode it.',
    ],
    zh: [
      'SSH 公钥无效',
      '密钥被截断、换行，或编码有误。',
      '请按 OpenSSH 格式每行填写一个密钥。API 客户端必须对其进行 URL 编码。',
    ],
    manual: 'request',
    examples: [
      '500 SSH public key validation error',
      'sshkeys: invalid format - invalid urlencoded string: ssh-ed25519 AAAA',
    ],
  },
  {
    id: 'parameter-unknown',
    match: /(?<![\w.-])(?<name>[\w.-]+)["']?: ?["']?property is not defined in schema/,
    rank: 'symptom',
    en: [
      'PVE does not know a parameter',
      'This call has no parameter {{name}} in this version.',
      'Check its spelling, and that the tool, backup or guide is not for another version of PVE.',
    ],
    zh: [
      'PVE 不认识某个参数',
      '在此版本中，该调用没有参数 {{name}}。',
      '请检查拼写，并确认所用的工具、备份或教程不是针对其他 PVE 版本的。',
    ],
    manual: 'request',
    examples: [
      '400 Parameter verification failed.\nmaxfiles: property is not defined in schema and the schema does not allow additional properties',
    ],
  },
  {
    id: 'name-not-dns',
    match: /does not look like a valid DNS name/,
    rank: 'symptom',
    en: [
      'the name is not a valid host name',
      'A name may only have ASCII letters, digits, hyphens and dots.',
      'Remove spaces, underscores and other characters, and begin and end it with a letter or digit.',
    ],
    zh: [
      '名称不是有效的主机名',
      '只能包含 ASCII 字母、数字、连字符和点。',
      '请去掉空格、下划线等字符，并以字母或数字开头和结尾。',
    ],
    manual: 'request',
    examples: ['name: invalid format - value does not look like a valid DNS name'],
  },
  {
    id: 'parameter-invalid',
    match: [
      /Parameter verification failed|property is not defined in schema/,
      /: invalid format - |property is missing and it is not optional|does not have a value in the enumeration|value does not match the regex|missing value for required option/,
      /type check \('\w+'\) failed|does not look like a valid|value (?:must|may only) (?:have|be) |duplicate key in comma|value without key, but schema|contains illegal character|option conflicts with|you can't use '-.*at the same time|unable to parse option|400 (?:too many|not enough) arguments/,
    ],
    rank: 'symptom',
    en: [
      'PVE rejects a parameter',
      'A value is not valid, or this version of PVE does not know the option.',
      'Correct the parameter that the message names.',
    ],
    zh: ['PVE 拒绝了某个参数', '某个值无效，或此版本的 PVE 不支持该选项。', '请更正消息中指出的参数。'],
    manual: 'request',
    examples: [
      '400 Parameter verification failed.',
      'property is not defined in schema and the schema does not allow additional properties',
      'gw: invalid format - value does not look like a valid IPv4 address',
      'property is missing and it is not optional',
      "bios: value 'uefi' does not have a value in the enumeration 'seabios, ovmf'",
      'value does not match the regex pattern',
      "missing value for required option 'path'",
      "cores: type check ('integer') failed - got 'two'",
      'cores: value must have a minimum value of 1',
      'duplicate key in comma-separated list property: file',
      'value without key, but schema does not define a default key',
      "lvm name 'a b' contains illegal characters",
      "option conflicts with option 'vmid'",
      "you can't use '-net0' and '-revert net0' at the same time",
      'unable to parse option',
      '400 not enough arguments',
    ],
  },
  {
    id: 'object-missing',
    match:
      /\b(?:pool|group|role|user|rule|realm|domain|ID) '[^']+' does not exist|no such (?:ha group|ha rule|vzdump job|replication job|user \()/,
    rank: 'symptom',
    en: [
      'the request names something that does not exist',
      'The pool, user, group or job was not found.',
      'Correct the name in the line, or create it first.',
    ],
    zh: ['请求引用的对象不存在', '未找到该资源池、用户、组或作业。', '请更正该行中的名称，或先创建。'],
    manual: 'request',
    examples: ["pool 'lab' does not exist", "no such ha group 'lab'"],
  },
  {
    id: 'object-exists',
    match:
      /\b(?:pool|group|role|user|rule|job|ID|model|server|to target|account config file) '[^']+' already (?:exists|defined)|(?:interface|Token) already exists/,
    rank: 'symptom',
    en: [
      'an entry with this name already exists',
      'PVE does not create it twice.',
      'Use or edit the existing one, or choose another name.',
    ],
    zh: ['同名条目已存在', 'PVE 不会重复创建。', '请使用或编辑现有条目，或改用其他名称。'],
    manual: 'request',
    examples: ["pool 'lab' already exists", 'interface already exists'],
  },
  {
    id: 'object-in-use',
    match:
      /pool '\S+' is not empty|ha group is used by service|used as base of another storage|volume group '\S+' still in use/,
    en: ['the entry is still in use', 'Guests or storages depend on it.', 'Assign them elsewhere first.'],
    zh: ['该条目仍在使用', '有客户机或存储依赖于此。', '请先将其分配到别处。'],
    manual: 'request',
    examples: [
      "pool 'lab' is not empty (contains VM 210)",
      "ha group is used by service 'vm:210'",
      "can't remove storage - storage is used as base of another storage",
      "volume group 'pve' still in use",
    ],
  },
  {
    id: 'guest-in-pool',
    match: /is already a pool member|belongs already to pool/,
    en: [
      'the guest or storage is already in a pool',
      'A guest belongs to one pool at most.',
      'Leave out this step, or move the guest with allow-move.',
    ],
    zh: ['客户机或存储已在资源池中', '客户机最多属于一个资源池。', '请跳过此步骤，或使用 allow-move 移动。'],
    manual: 'request',
    examples: ['VM 210 is already a pool member', "VM 210 belongs already to pool 'lab' and 'allow-move' is not set"],
  },
  {
    id: 'api-path-unknown',
    match: /Method '\w+ \/\S*' not implemented|no '\w+' handler defined for/,
    rank: 'symptom',
    en: [
      'PVE does not know this API call',
      'A part of the path is wrong or empty, or needs another version.',
      'Check the address, the node and the VMID, and that the client suits this PVE.',
    ],
    zh: [
      'PVE 不认识此 API 调用',
      '路径有误、部分为空，或需要其他版本。',
      '请检查地址、节点和 VMID，并确认客户端适用于此 PVE。',
    ],
    manual: 'request',
    examples: ["501 Method 'GET /nodes/qemu' not implemented", "No 'get' handler defined for '/nodes/elm/vms'"],
  },
]
