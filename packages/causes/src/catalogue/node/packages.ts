import type { CauseDefinition } from '../../define-cause.ts'
import { showRepositories, updateNodes, useFreeRepositories } from '../../repairs/index.ts'

/** apt and dpkg. */
export const packages: readonly CauseDefinition[] = [
  {
    id: 'apt-login-refused',
    match: /Failed to fetch \S+ 40[13]\b/,
    overrides: ['apt-subscription-missing'],
    unless: /enterprise/,
    en: [
      'a repository refuses access',
      'The server or a proxy needs credentials, or blocks the node.',
      'Check its credentials and the proxy, use another mirror, or disable the repository.',
    ],
    zh: ['软件源拒绝访问', '服务器或代理需要凭据，或屏蔽了该节点。', '请检查凭据和代理、更换镜像站，或禁用该软件源。'],
    repairs: [showRepositories],
    examples: ['E: Failed to fetch https://example.org/InRelease 401 Unauthorized'],
  },
  {
    id: 'apt-subscription-missing',
    match: [/401 Unauthorized/, /repository 'https:\/\/enterprise\.proxmox\.com[^']*' is (?:not|no longer) signed/],
    during: ['apt'],
    overrides: ['apt-key-missing', 'apt-repository-missing', 'login-refused'],
    inWarnings: true,
    en: [
      'the enterprise repository needs a subscription',
      'The repository has refused the node.',
      'Enter a subscription key, or use the no-subscription repositories for PVE and Ceph.',
    ],
    zh: ['企业软件源需要订阅', '软件源拒绝了该节点。', '请填写订阅密钥，或为 PVE 和 Ceph 使用无订阅软件源。'],
    repairs: [useFreeRepositories, showRepositories],
    examples: [
      'E: Failed to fetch https://enterprise.proxmox.com/debian/pve/dists/trixie/InRelease  401  Unauthorized',
      "E: The repository 'https://enterprise.proxmox.com/debian/pve trixie InRelease' is not signed.",
    ],
  },
  {
    id: 'apt-key-missing',
    match:
      /NO_PUBKEY|EXPKEYSIG|Missing key [\dA-F]{16}|following signatures were invalid|OpenPGP signature verification failed/,
    inWarnings: true,
    during: ['apt'],
    en: [
      'a repository’s signature cannot be verified',
      'The signing key is missing, expired or no longer accepted.',
      'Install the vendor’s current key, or disable the repository.',
    ],
    zh: ['无法验证软件源的签名', '签名密钥缺失、已过期或不再被接受。', '请安装供应商的最新密钥，或禁用该软件源。'],
    repairs: [showRepositories],
    examples: [
      'Err:4 http://example.org stable InRelease\nNO_PUBKEY 0123456789ABCDEF',
      { type: 'aptupdate', log: 'The following signatures were invalid: EXPKEYSIG 0123456789ABCDEF' },
      {
        type: 'aptupdate',
        log: 'Missing key 0123456789ABCDEF0123456789ABCDEF01234567, which is needed to verify signature.',
      },
      'W: OpenPGP signature verification failed: http://example.org stable InRelease',
    ],
  },
  {
    id: 'apt-repository-missing',
    match: /(?:does not have|no longer has) a Release file|Failed to fetch \S+ 404/,
    en: [
      'a repository does not have what apt asks for',
      'The address or suite is wrong, the release was archived, or the package lists are old.',
      'Refresh the package lists, and correct or disable the repository.',
    ],
    zh: [
      '软件源中没有 apt 请求的内容',
      '地址或套件名有误、该版本已归档，或软件包列表已过时。',
      '请刷新软件包列表，并更正或禁用该软件源。',
    ],
    repairs: [showRepositories],
    examples: [
      "E: The repository 'http://example.org old Release' does not have a Release file.",
      'E: Failed to fetch http://example.org/a.deb  404  Not Found',
    ],
  },
  {
    id: 'apt-sources-invalid',
    match:
      /Malformed (?:entry|line|stanza) \d+ in|is not known on line \d+ in source|Conflicting values set for option/,
    en: [
      'a repository file is not valid',
      'apt cannot read its list of sources.',
      'Correct or remove the entry that the line names.',
    ],
    zh: ['软件源文件无效', 'apt 无法读取其软件源列表。', '请更正或删除该行所指的条目。'],
    manual: 'shell',
    examples: [
      'E: Malformed entry 1 in list file /etc/apt/sources.list.d/a.list (Component)',
      "E: Type 'dep' is not known on line 1 in source list /etc/apt/sources.list",
      'E: Conflicting values set for option Signed-By regarding source http://example.org/ stable',
    ],
  },
  {
    id: 'apt-locked',
    match: /Could not get lock \/var\/|Unable to acquire the dpkg frontend lock \S+ is another process/,
    en: [
      'another package manager is running',
      'Only one apt or dpkg can work at a time.',
      'Wait for it, or answer its question in the open shell. Do not delete the lock file.',
    ],
    zh: [
      '另一个软件包管理器正在运行',
      '同一时间只能运行一个 apt 或 dpkg。',
      '请等待其完成，或在已打开的 Shell 中回答其提问。不要删除锁文件。',
    ],
    repairs: [updateNodes],
    examples: [
      'E: Could not get lock /var/lib/apt/lists/lock. It is held by process 77 (apt-get)',
      'E: Unable to acquire the dpkg frontend lock (/var/lib/dpkg/lock-frontend), is another process using it?',
    ],
  },
  {
    id: 'dpkg-interrupted',
    match: /dpkg was interrupted/,
    en: [
      'an earlier update was interrupted',
      'Some packages are not configured yet.',
      'Finish their configuration, then update again.',
    ],
    zh: ['之前的更新被中断', '部分软件包尚未完成配置。', '请先完成其配置，再重新更新。'],
    commands: ['dpkg --configure -a'],
    manual: 'shell',
    examples: ["E: dpkg was interrupted, you must manually run 'dpkg --configure -a'"],
  },
  {
    id: 'apt-would-remove-pve',
    match: /attempting to remove the meta-package 'proxmox-ve'/,
    inWarnings: true,
    en: [
      'the change would remove Proxmox VE',
      'A package conflicts with PVE, or PVE’s repository is missing or for another Debian release.',
      'Do not confirm it. Correct the repositories, or leave out the conflicting package.',
    ],
    zh: [
      '此更改会卸载 Proxmox VE',
      '某个软件包与 PVE 冲突，或 PVE 软件源缺失、属于其他 Debian 版本。',
      '请不要确认。更正软件源，或不安装冲突的软件包。',
    ],
    repairs: [showRepositories],
    examples: ["W: (pve-apt-hook) You are attempting to remove the meta-package 'proxmox-ve'!"],
  },
  {
    id: 'apt-dependencies-unmet',
    match: /unmet dependencies|held broken packages/i,
    en: [
      'packages need versions that are not available',
      'A repository is missing, or repositories of different releases are mixed.',
      'Use one Debian release in all repositories, refresh, and make a full upgrade.',
    ],
    zh: [
      '软件包依赖的版本不可用',
      '缺少软件源，或混用了不同版本的软件源。',
      '请让所有软件源使用同一 Debian 版本，刷新后执行完整升级。',
    ],
    repairs: [showRepositories],
    examples: [
      'The following packages have unmet dependencies:',
      'Unable to correct problems, you have held broken packages.',
    ],
  },
  {
    id: 'apt-clock-wrong',
    match: /Release file for \S+ is (?:not valid yet|expired)/,
    en: [
      'the node’s clock and the repository disagree',
      'The repository’s index is not valid at the node’s time.',
      'Correct the clock. If it is right, use another mirror.',
    ],
    zh: [
      '节点时钟与软件源不一致',
      '按节点的时间，软件源索引不在有效期内。',
      '请校正时钟。如果时钟正确，请换用其他镜像。',
    ],
    commands: ['timedatectl'],
    manual: 'shell',
    examples: ['E: Release file for http://example.org/InRelease is not valid yet (invalid for another 3h)'],
  },
  {
    id: 'apt-release-changed',
    match: /^E: Repository '[^']+' changed its/,
    en: [
      'a repository has changed its release details',
      'apt needs a confirmation for that.',
      'Refresh the package lists once in a shell, and accept the change.',
    ],
    zh: ['软件源的发行信息已改变', 'apt 需要对此进行确认。', '请在 Shell 中刷新一次软件包列表并接受该变化。'],
    commands: ['apt update'],
    manual: 'shell',
    examples: ["E: Repository 'http://example.org a InRelease' changed its 'Suite' value from 'stable' to 'oldstable'"],
  },
  {
    id: 'dkms-build-failed',
    match:
      /Bad return status for module build|Your kernel headers for kernel \S+ cannot be found|dkms autoinstall .*failed/,
    en: [
      'an added driver cannot be built for the kernel',
      'The DKMS module does not support this kernel, or the headers are missing.',
      'Install the headers and update or remove the driver, then finish the update.',
    ],
    zh: [
      '无法为内核编译附加驱动',
      '该 DKMS 模块不支持此内核，或缺少内核头文件。',
      '请安装头文件并更新或移除该驱动，然后完成更新。',
    ],
    commands: ['dkms status'],
    manual: 'shell',
    examples: [
      'Error! Bad return status for module build on kernel: 6.14.8-2-pve (x86_64)',
      'Error! Your kernel headers for kernel 6.8.12-1-pve cannot be found at /lib/modules/6.8.12-1-pve/build',
      'dkms autoinstall on 6.8.12-1-pve/x86_64 failed for nvidia(10)',
    ],
  },
  {
    id: 'program-missing',
    match: [
      /binary not installed: |unable to find command '|executable not found '|Install '\w+' to pull OCI|you need ifupdown2|please install open-iscsi/,
      /(?:package|zfsutils-linux|VSwitch is) not installed|binary from package|need ifupdown2/,
    ],
    en: [
      'a program is not installed on the node',
      'This feature needs an optional package.',
      'Install the package that the line names.',
    ],
    zh: ['节点上未安装所需程序', '此功能需要一个可选软件包。', '请安装该行所指的软件包。'],
    manual: 'shell',
    examples: [
      'binary not installed: /usr/bin/ceph-mon',
      "unable to find command 'rsync'",
      "executable not found '/usr/bin/proxmox-file-restore'! proxmox-file-restore not installed?",
      "Install 'skopeo' to pull OCI images from registries.",
      'you need ifupdown2 to reload network configuration',
      'error: no iscsi support - please install open-iscsi',
      'pve-esxi-import-tools package not installed, cannot proceed',
      "need 'nbdfuse' binary from package libnbd-bin",
    ],
  },
  {
    id: 'dpkg-file-conflict',
    match: /which is also in package (?<name>\S+)/,
    overrides: ['apt-dependencies-unmet'],
    en: [
      'two packages contain the same file',
      'The file already belongs to {{name}}.',
      'Remove the package that is not PVE’s, then run apt -f install. Abort if apt would remove proxmox-ve.',
    ],
    zh: [
      '两个软件包含有同一文件',
      '该文件已属于 {{name}}。',
      '请删除不属于 PVE 的那个软件包，再运行 apt -f install。如果 apt 要删除 proxmox-ve，请中止。',
    ],
    manual: 'shell',
    examples: ["trying to overwrite '/lib/firmware/a.fw', which is also in package firmware-a 1.0"],
  },
  {
    id: 'apt-package-unknown',
    match: /Unable to locate package|has no installation candidate/,
    rank: 'symptom',
    en: [
      'no repository offers the package',
      'The name is wrong, or a repository is missing.',
      'Enable a PVE repository that the node may use, refresh the lists, and check the name.',
    ],
    zh: ['没有软件源提供该软件包', '名称有误，或缺少软件源。', '请启用节点可用的 PVE 软件源，刷新列表并核对名称。'],
    repairs: [showRepositories],
    examples: ['E: Unable to locate package pve-headers', "E: Package 'pve-headers' has no installation candidate"],
  },
  {
    id: 'apt-index-damaged',
    match: /Clearsigned file isn't valid|Problem with MergeList|Mirror sync in progress/,
    en: [
      'apt has received an invalid index',
      'A proxy or login page has answered, or the mirror is being updated.',
      'Check DNS and the proxy, then refresh the lists or use another mirror.',
    ],
    zh: [
      'apt 收到了无效的索引',
      '响应来自代理或登录页，或镜像站正在同步。',
      '请检查 DNS 和代理，然后刷新列表或更换镜像站。',
    ],
    manual: 'shell',
    examples: [
      "Clearsigned file isn't valid, got 'NOSPLIT' (does the network require authentication?)",
      'E: Problem with MergeList /var/lib/apt/lists/a_Packages',
      'File has unexpected size (100 != 200). Mirror sync in progress?',
    ],
  },
  {
    id: 'boot-partition-full',
    match: /No space left on device/,
    overrides: ['storage-full', 'root-disk-full'],
    requires: /update-initramfs:.failed|mkinitramfs.failure|espmounts|'\.?\/boot\//,
    en: [
      'there is no room for the new kernel',
      'The file system with the boot files is full.',
      'Remove old kernels, but not the running one. Finish the update before you reboot.',
    ],
    zh: ['没有空间存放新内核', '引导文件所在的文件系统已满。', '请删除旧内核（保留正在运行的），并在重启前完成更新。'],
    manual: 'shell',
    examples: [
      'gzip: stdout: No space left on device\nupdate-initramfs: failed for /boot/initrd.img-6.8.12-1-pve with 1.',
    ],
  },
  {
    id: 'subscription-key-unsuitable',
    match:
      /Wrong subscription key format|wrong number of sockets|subscription key is for the|no matching server ID|Invalid Server ID/,
    en: [
      'the subscription key does not fit the node',
      'A key is for one product, server and number of sockets.',
      'Check the key, or have it reissued.',
    ],
    zh: ['订阅密钥不适用于该节点', '密钥对应特定的产品、服务器和插槽数。', '请核对密钥，或申请重新签发。'],
    manual: 'secret',
    examples: [
      'Wrong subscription key format',
      'wrong number of sockets (1 < 2)',
      "subscription key is for the 'arm64' architecture, but this host is 'amd64'",
      'no matching server ID found',
      'Invalid Server ID',
    ],
  },
]
