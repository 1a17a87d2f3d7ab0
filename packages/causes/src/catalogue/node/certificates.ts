import type { CauseDefinition } from '../../define-cause.ts'
import { editStorage } from '../../repairs/index.ts'

/** TLS certificates and ACME. */
export const certificates: readonly CauseDefinition[] = [
  {
    id: 'fingerprint-mismatch',
    match: /fingerprint '[^']+' not verified|certificate fingerprint (?:does not match|was not confirmed)/i,
    inWarnings: true,
    overrides: ['pbs-unreachable'],
    en: [
      'the server’s certificate has another fingerprint',
      'The certificate was renewed or replaced, or another server has answered.',
      'Compare the fingerprint on the server itself, then enter the new one.',
    ],
    zh: [
      '服务器证书的指纹不一致',
      '证书已续期或更换，或响应来自另一台服务器。',
      '请在服务器上核对指纹，然后填写新指纹。',
    ],
    repairs: [editStorage],
    examples: [
      "pbs: error fetching datastores - fingerprint 'AA:BB' not verified, abort!",
      'Certificate fingerprint was not confirmed.',
    ],
  },
  {
    id: 'certificate-name-differs',
    match: /hostname verification failed|x509: certificate is valid for|doesn't contain any IP SANs/,
    rank: 'symptom',
    overrides: ['pbs-unreachable'],
    en: [
      'the server’s certificate is for another name',
      'The certificate does not list the name or address that was used.',
      'Connect by a name in the certificate, also when joining a cluster, or issue one that includes this name.',
    ],
    zh: [
      '服务器的证书属于其他名称',
      '证书未列出所使用的名称或地址。',
      '请使用证书中的名称连接（加入集群时也是如此），或签发包含此名称的证书。',
    ],
    manual: 'remote',
    examples: [
      "500 Can't connect to 192.0.2.2:8006 (hostname verification failed)",
      'x509: certificate is valid for pve, not example.org',
      "x509: cannot validate certificate for 192.0.2.2 because it doesn't contain any IP SANs",
    ],
  },
  {
    id: 'certificate-out-of-date',
    match:
      /certificate has expired|The certificate of \S+ (?:has expired|is not yet activated)|certificate is not yet valid/,
    rank: 'symptom',
    overrides: ['pbs-unreachable'],
    en: [
      'the server’s certificate is not valid at this time',
      'The certificate has expired, or a clock is wrong.',
      'Check the clock of the machine that reports this. If it is right, renew the certificate on the server.',
    ],
    zh: [
      '服务器的证书不在有效期内',
      '证书已过期，或时钟有误。',
      '请检查报告此错误的主机的时钟。如果时钟正确，请在服务器上续期证书。',
    ],
    manual: 'remote',
    examples: [
      'x509: certificate has expired or is not yet valid',
      "ERROR: The certificate of 'example.org' has expired.",
      'certificate verify failed: certificate is not yet valid',
    ],
  },
  {
    id: 'certificate-untrusted',
    match:
      /certificate verify failed|Certificate verification failed|The certificate of \S+ is not trusted|certificate signed by unknown authority|cannot verify \S+ certificate/,
    rank: 'symptom',
    overrides: ['pbs-unreachable'],
    en: [
      'the server’s certificate is not trusted',
      'The certificate has expired, is for another name, or comes from an unknown issuer.',
      'Check the clock, connect by the name in the certificate, and renew it or trust its issuer. Between nodes, run pvecm updatecerts and restart pveproxy.',
    ],
    zh: [
      '服务器的证书不受信任',
      '证书已过期、名称不符，或签发者未知。',
      '请检查时钟，使用证书中的名称连接，并续期证书或信任其签发者。如果发生在节点之间，请执行 pvecm updatecerts 并重启 pveproxy。',
    ],
    manual: 'remote',
    examples: [
      "500 Can't connect to 192.0.2.2:8006 (certificate verify failed)",
      'Certificate verification failed: The certificate is NOT trusted.',
      "ERROR: The certificate of 'example.org' is not trusted.",
      'x509: certificate signed by unknown authority',
      "ERROR: cannot verify example.org's certificate, issued by 'CN=Lab':",
    ],
  },
  {
    id: 'node-certificate-unusable',
    match: /failed to (?:load|use) local (?:private key|certificate chain)/,
    en: [
      'the node cannot load its certificate',
      'The certificate or its key is missing or not valid, or /etc/pve is not mounted.',
      'Check pve-cluster. Then remove a faulty custom certificate, generate the node’s own again, and restart pveproxy.',
    ],
    zh: [
      '节点无法加载其证书',
      '证书或密钥缺失、无效，或 /etc/pve 未挂载。',
      '请检查 pve-cluster，然后移除有问题的自定义证书、重新生成节点证书并重启 pveproxy。',
    ],
    commands: ['pvecm updatecerts --force'],
    manual: 'shell',
    examples: ['/etc/pve/local/pve-ssl.key: failed to load local private key (key_file or key)'],
  },
  {
    id: 'acme-rate-limited',
    match: /acme:error:rateLimited|too many (?:certificates|failed authorizations)/,
    en: [
      'the certificate authority’s rate limit is reached',
      'There were too many orders or failed attempts.',
      'Wait until the limit ends, and use the staging directory for tests.',
    ],
    zh: ['已达到证书颁发机构的频率限制', '申请或失败的次数过多。', '请等待限制解除，测试时请使用 staging 目录。'],
    manual: 'remote',
    examples: [
      { log: '"type": "urn:ietf:params:acme:error:rateLimited"' },
      'Error creating new order :: too many failed authorizations recently',
    ],
  },
  {
    id: 'acme-domain-rejected',
    match: /acme:error:(?:rejectedIdentifier|caa)|does not end with a valid public suffix/,
    en: [
      'the certificate authority refuses the domain',
      'The name is not public, or its CAA record forbids this issuer.',
      'Use a public domain of your own, and check its CAA record.',
    ],
    zh: [
      '证书颁发机构拒绝了该域名',
      '该名称不是公共域名，或其 CAA 记录禁止此签发者。',
      '请使用自己的公共域名，并检查其 CAA 记录。',
    ],
    manual: 'remote',
    examples: [
      'urn:ietf:params:acme:error:rejectedIdentifier',
      'Cannot issue for "elm.lan": Domain name does not end with a valid public suffix (TLD)',
    ],
  },
  {
    id: 'acme-dns-plugin-failed',
    match: /Error add(?:ing)? txt (?:for|record to) domain|proxmox-acme setup\b.*(?:failed|exited with error)/i,
    en: [
      'the DNS plugin could not create its record',
      'The DNS provider has refused the request, or the plugin’s script has failed.',
      'Read the plugin’s output. Check its credentials (without quotes), their permissions and the zone, and update libproxmox-acme-plugins.',
    ],
    zh: [
      'DNS 插件无法创建记录',
      'DNS 服务商拒绝了请求，或插件脚本出错。',
      '请查看插件输出，检查凭据（不带引号）、权限和区域，并更新 libproxmox-acme-plugins。',
    ],
    manual: 'secret',
    examples: [
      'Error add txt for domain:_acme-challenge.example.org',
      "command 'setpriv … /usr/share/proxmox-acme/proxmox-acme setup cf example.org' failed: exit code 1",
      "'/usr/share/proxmox-acme/proxmox-acme setup' exited with error (1)",
    ],
  },
  {
    id: 'acme-challenge-failed',
    match: /validating challenge '[^']+' failed/,
    en: [
      'the certificate authority could not validate the domain',
      'Usually the challenge was not found by HTTP or in DNS. The address in the line shows the reason.',
      'For HTTP, the name must lead to port 80 of the node from the internet. For DNS, check the zone and raise the validation delay.',
    ],
    zh: [
      '证书颁发机构无法验证域名',
      '通常是无法通过 HTTP 或 DNS 找到质询。该行中的地址会显示原因。',
      '使用 HTTP 时，必须能从互联网通过该名称访问节点的 80 端口。使用 DNS 时，请检查区域并增加验证延迟。',
    ],
    manual: 'remote',
    examples: ["validating challenge 'https://ca.example/1' failed - status: invalid"],
  },
  {
    id: 'acme-not-configured',
    match:
      /ACME account config file '[^']+' does not exist|ACME domain list in node configuration is missing|plugin '[^']+' for domain '[^']+' not found/,
    en: [
      'ACME is not fully set up',
      'The account, the plugin or the domain is missing.',
      'Register an account, and select it and a domain for the node.',
    ],
    zh: ['ACME 尚未配置完整', '缺少账户、插件或域名。', '请注册账户，并为节点选择该账户和域名。'],
    manual: 'request',
    examples: [
      "ACME account config file 'default' does not exist.",
      'ACME domain list in node configuration is missing!',
      "plugin 'lab' for domain 'example.org' not found!",
    ],
  },
  {
    id: 'acme-port-taken',
    match: /Failed to initialize HTTP daemon/,
    en: [
      'port 80 is taken',
      'The HTTP challenge needs this port on the node.',
      'Stop the web server that uses it, or use a DNS challenge.',
    ],
    zh: ['80 端口已被占用', 'HTTP 验证需要使用节点上的此端口。', '请停止占用该端口的 Web 服务器，或改用 DNS 验证。'],
    manual: 'shell',
    examples: ['TASK ERROR: Failed to initialize HTTP daemon'],
  },
  {
    id: 'certificate-exists',
    match: /Custom certificate (?:key )?(?:file )?exists but/,
    en: [
      'the node already has a custom certificate',
      'PVE does not replace it unasked.',
      'Keep a copy of it and its key, then repeat with force.',
    ],
    zh: ['节点已有自定义证书', 'PVE 不会自行替换。', '请先保存证书和私钥的副本，再使用 force 重试。'],
    manual: 'request',
    examples: ["Custom certificate exists but 'force' is not set."],
  },
  {
    id: 'certificate-not-due',
    match: /does not expire within the next|is not yet due for renewal/,
    en: [
      'the certificate is not due for renewal',
      'PVE only renews it towards the end of its lifetime.',
      'Wait, or renew with force.',
    ],
    zh: ['证书尚无需续期', 'PVE 只在其有效期临近结束时续期。', '请等待，或使用 force 续期。'],
    manual: 'request',
    examples: [
      "Certificate does not expire within the next 30 days, and 'force' is not set.",
      "Certificate is not yet due for renewal, and 'force' is not set.",
    ],
  },
  {
    id: 'certificate-upload-invalid',
    match:
      /not a valid PEM-formatted|certificate without \(existing\) key|key values mismatch|Failed to validate private key and cert/,
    en: [
      'the certificate and key are not a valid pair',
      'One is missing, in another format, or belongs to another.',
      'Upload the chain and its unencrypted key, both as PEM.',
    ],
    zh: ['证书和私钥不是有效的一对', '其中之一缺失、格式不对或不匹配。', '请以 PEM 格式上传证书链及其未加密的私钥。'],
    manual: 'secret',
    examples: [
      'not a valid PEM-formatted string.',
      'Attempted to upload custom certificate without (existing) key.',
      'key values mismatch',
      'Failed to validate private key and certificate',
    ],
  },
  {
    id: 'acme-account-rejected',
    match: /acme:error:(?:accountDoesNotExist|invalidContact|invalidEmail|externalAccountRequired)/,
    en: [
      'the certificate authority refuses the account',
      'The account is unknown, or its details are not accepted.',
      'Register again with a real mail address, and with EAB credentials if the authority needs them.',
    ],
    zh: ['证书颁发机构拒绝了该账户', '账户不存在，或信息不被接受。', '请用真实邮箱重新注册，必要时提供 EAB 凭据。'],
    manual: 'secret',
    examples: ['urn:ietf:params:acme:error:invalidContact'],
  },
]
