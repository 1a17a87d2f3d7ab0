import type { CauseDefinition } from '../define-cause.ts'

/** Logins, permissions and the parameters of a call. */
export const access: readonly CauseDefinition[] = [
  {
    id: 'root-required',
    match: /only root can |only allowed for root@pam|Only root may use|user != root@pam|is only possible for root/i,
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
    examples: ["only root can set 'args' config"],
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
    examples: ['Permission check failed (/sdn/zones/localnetwork/vmbr0, SDN.Use)'],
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
    examples: ['TASK ERROR: 401 authentication failure'],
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
    examples: ['checksum mismatch (file change by other user?)'],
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
    examples: ['500 SSH public key validation error'],
  },
  {
    id: 'parameter-invalid',
    match: [
      /Parameter verification failed|property is not defined in schema/,
      /explicit media parameter is required|: invalid format - |property is missing and it is not optional|does not have a value in the enumeration|value does not match the regex|missing value for required option/,
    ],
    rank: 'symptom',
    en: [
      'PVE rejects a parameter',
      'A value is not valid, or this version of PVE does not know the option.',
      'Correct the parameter that the message names.',
    ],
    zh: ['PVE 拒绝了某个参数', '某个值无效，或此版本的 PVE 不支持该选项。', '请更正消息中指出的参数。'],
    manual: 'request',
    examples: ['400 Parameter verification failed.'],
  },
]
