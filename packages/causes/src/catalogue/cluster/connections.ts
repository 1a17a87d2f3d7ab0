import type { CauseDefinition } from '../../define-cause.ts'
import { editNetwork, freeRootSpace, repairQuorum, retry, updateNodes } from '../../repairs/index.ts'

/** Quorum, joining, and connections between nodes. */
export const connections: readonly CauseDefinition[] = [
  {
    id: 'no-quorum',
    match: [
      /no quorum|'\/etc\/pve\/[^']+' (?:- |failed: )Permission denied/i,
      /cfs lock update failed - Permission denied/,
    ],
    isGone: ({ isQuorate }) => isQuorate === true,
    en: [
      'the cluster has no quorum',
      'The node reaches too few votes, so no guest can start and no setting can change.',
      'Start the missing nodes or repair the cluster network. A cluster of two nodes needs a QDevice to survive the loss of one.',
    ],
    zh: [
      '集群没有仲裁',
      '节点可达的票数不足，无法启动客户机或更改设置。',
      '请启动缺失的节点或修复集群网络。双节点集群需要 QDevice 才能承受一个节点失效。',
    ],
    commands: ['pvecm status'],
    repairs: [repairQuorum],
    examples: [
      "lost lock 'ha_agent_elm_lock - cfs lock update failed - Permission denied",
      'cluster not ready - no quorum?',
      "unable to open file '/etc/pve/nodes/elm/lxc/210.conf.tmp.7' - Permission denied",
    ],
  },
  {
    id: 'cluster-filesystem-down',
    match: [
      /ipcc_send_rec\[\d+\] failed|pve configuration filesystem not mounted|Unable to load access control list|\/etc\/pve.*Transport endpoint is not connected/,
      /pmxcfs\)? not mounted|cluster filesystem not online/,
    ],
    rank: 'symptom',
    en: [
      'the cluster file system is not running',
      'Without the service pve-cluster, /etc/pve is empty.',
      'Read that service’s log. Usually /etc/hosts lacks the node’s name, or the root disk is full.',
    ],
    zh: [
      '集群文件系统未运行',
      '没有 pve-cluster 服务时，/etc/pve 为空。',
      '请查看该服务的日志。常见原因是 /etc/hosts 中缺少节点名称，或根磁盘已满。',
    ],
    commands: ['journalctl -b -u pve-cluster'],
    manual: 'shell',
    examples: [
      'ipcc_send_rec[1] failed: Connection refused',
      'pve configuration filesystem not mounted',
      'Unable to load access control list: Connection refused',
      "ls: cannot access '/etc/pve': Transport endpoint is not connected",
      'pve configuration filesystem (pmxcfs) not mounted',
      'pve cluster filesystem not online.',
    ],
  },
  {
    id: 'cluster-filesystem-unwritable',
    match: /'\/etc\/pve\/[^']+' (?:- |failed: )Input\/output error/,
    en: [
      'the cluster file system cannot write',
      'A write to its database has failed, usually because the root disk was full.',
      'Free up space on the root disk, then restart pve-cluster.',
    ],
    zh: [
      '集群文件系统无法写入',
      '写入其数据库失败，通常是因为根磁盘曾被写满。',
      '请释放根磁盘空间，然后重启 pve-cluster。',
    ],
    repairs: [freeRootSpace],
    examples: ["unable to open file '/etc/pve/nodes/elm/a.tmp.7' - Input/output error"],
  },
  {
    id: 'node-name-unresolved',
    match: [
      /hostname lookup '(?<name>[^']+)' failed/,
      /address lookup for '(?<name>[^']+)' did not/,
      /no such cluster node '(?<name>[^']+)'/,
    ],
    en: [
      'a node’s name is unknown',
      'No address was found for {{name}}. The name is misspelled, or the node was renamed or removed.',
      'Use the node’s current name, or correct /etc/hosts. After renaming, move the guests’ files out of the old directory in /etc/pve/nodes.',
    ],
    zh: [
      '节点名称未知',
      '找不到 {{name}} 的地址。名称有误，或节点已更名、已移除。',
      '请使用节点的当前名称，或更正 /etc/hosts。更名后，请将客户机文件移出 /etc/pve/nodes 中的旧目录。',
    ],
    manual: 'shell',
    examples: [
      "hostname lookup 'elm' failed - failed to get address info for: elm: Name or service not known",
      "address lookup for 'elm' did not find any IP address",
      "no such cluster node 'elm'",
    ],
  },
  {
    id: 'ssh-host-key-changed',
    match: /Host key verification failed|REMOTE HOST IDENTIFICATION HAS CHANGED/,
    en: [
      'the other host’s SSH key is not trusted',
      'The key is unknown or has changed, for example after a reinstallation.',
      'If the change is expected, update the keys on both nodes and remove the old entry from known_hosts.',
    ],
    zh: [
      '对方主机的 SSH 密钥不受信任',
      '密钥未知或已改变，例如在重装之后。',
      '如果这是预期的变化，请在两个节点上更新密钥，并从 known_hosts 中删除旧条目。',
    ],
    commands: ['pvecm updatecerts'],
    manual: 'shell',
    examples: [
      "Host key verification failed.\nERROR: migration aborted (duration 00:00:00): Can't connect to destination address using public key",
      '@    WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED!     @',
    ],
  },
  {
    id: 'ssh-login-refused',
    match: /Permission denied \(publickey/,
    en: [
      'the other host refuses the SSH key',
      'The key is not authorized there, or root may not log in.',
      'Allow root to log in with a key between the nodes, and update the keys on both. For ZFS over iSCSI, authorize the key from /etc/pve/priv/zfs on the server.',
    ],
    zh: [
      '对方主机拒绝 SSH 密钥',
      '该密钥未获授权，或不允许 root 登录。',
      '请允许 root 在节点之间使用密钥登录，并在两个节点上更新密钥。对于 ZFS over iSCSI，请在服务器上授权 /etc/pve/priv/zfs 中的密钥。',
    ],
    commands: ['pvecm updatecerts'],
    manual: 'shell',
    examples: ['root@192.0.2.2: Permission denied (publickey,password).'],
  },
  {
    id: 'ssh-unreachable',
    match: /ssh: connect to host (?<host>\S+) port \d+: /,
    en: [
      'the other host cannot be reached by SSH',
      'No connection to {{host}} was possible.',
      'Check that the host is running, that this is its address, and that its SSH port is open.',
    ],
    zh: [
      '无法通过 SSH 连接对方主机',
      '无法连接到 {{host}}。',
      '请检查主机是否在运行、地址是否正确，以及 SSH 端口是否开放。',
    ],
    repairs: [retry],
    examples: ['ssh: connect to host 192.0.2.2 port 22: No route to host'],
  },
  {
    id: 'join-has-guests',
    match: /this host already contains virtual guests/,
    en: [
      'a node with guests cannot join a cluster',
      'Joining replaces the node’s configuration.',
      'Create the cluster on this node instead. Or back up its guests with all disks, test the backups, remove the guests, join, and restore them. Joining also replaces the list of storages.',
    ],
    zh: [
      '已有客户机的节点无法加入集群',
      '加入集群会替换节点的配置。',
      '请改在此节点上创建集群。或者备份其客户机及所有磁盘并测试备份，然后删除客户机、加入集群再还原。加入集群还会替换存储列表。',
    ],
    manual: 'request',
    examples: ['* this host already contains virtual guests'],
  },
  {
    id: 'join-already-member',
    match: /corosync\/authkey' already exists|cluster config '[^']+' already exists|corosync is already running/,
    en: [
      'the node already has a cluster configuration',
      'The node is a member of a cluster, or an earlier attempt has left its files.',
      'Check with pvecm status whether it has already joined. Otherwise back up its guests and /etc/pve, then separate it from the old cluster.',
    ],
    zh: [
      '节点已有集群配置',
      '该节点属于某个集群，或之前的尝试留下了文件。',
      '请用 pvecm status 确认是否已加入。否则请先备份客户机和 /etc/pve，再将其从旧集群分离。',
    ],
    manual: 'shell',
    examples: [
      "* cluster config '/etc/pve/corosync.conf' already exists",
      "* authentication key '/etc/corosync/authkey' already exists",
      'corosync is already running, is this node already in a cluster?!',
    ],
  },
  {
    id: 'join-address-wrong',
    match: /cannot use IP '(?<address>[^']+)', not found on local node/,
    en: [
      'the cluster address does not belong to the node',
      'No interface has {{address}}.',
      'Correct the node’s address in /etc/hosts, or choose one of its addresses for the link.',
    ],
    zh: [
      '集群地址不属于该节点',
      '没有任何接口使用 {{address}}。',
      '请更正 /etc/hosts 中节点的地址，或为链路选择节点自己的地址。',
    ],
    repairs: [editNetwork],
    examples: ["* local node address: cannot use IP '192.0.2.9', not found on local node!"],
  },
  {
    id: 'join-name-taken',
    match: /can't add existing node|corosync: address '[^']+' already (?:used|defined)/,
    en: [
      'the cluster already has a node with this name or address',
      'The entry may be left from a node that was reinstalled.',
      'Use another name and address, or remove the old node from the cluster if it is gone for good.',
    ],
    zh: [
      '集群中已有同名或同地址的节点',
      '该条目可能是重装前的节点留下的。',
      '请使用其他名称和地址；如果旧节点已永久停用，也可将其从集群中移除。',
    ],
    manual: 'request',
    examples: ["can't add existing node 'elm'", "corosync: address '192.0.2.2' already used on link 0 by node 'elm'"],
  },
  {
    id: 'node-versions-differ',
    match: [
      /incompatible join API version|unsupported old API version on joining|Remote tunnel endpoint (?:too old|not compatible)|target node \S+ is too old|Unknown option: (?:nets-host-mtu|with-conntrack-state|snapshot)/,
      /target node too old|needs at least pve-manager version/,
      /target node is too old|is too old for preserving/,
    ],
    en: [
      'the nodes’ versions are too far apart',
      'One node is too old for what the other one sends.',
      'Update both nodes to the same version.',
    ],
    zh: ['节点之间的版本差距过大', '其中一个节点版本过旧，无法处理另一节点的请求。', '请将两个节点更新到相同版本。'],
    repairs: [updateNodes],
    examples: [
      'target node elm is too old for preserving VirtIO-net MTU, please upgrade',
      'error: incompatible join API version on cluster (3), local node has 1.',
      'error: unsupported old API version on joining node (0), cluster node has 2',
      'Remote tunnel endpoint too old, upgrade required',
      'Unknown option: with-conntrack-state',
      'number of replicated disks on source and target node do not match - target node too old?',
      "node 'elm' needs at least pve-manager version '9.0.0'",
      "target node is too old (manager <= 7.2-13) and doesn't support new cloudinit section",
    ],
  },
  {
    id: 'wake-address-missing',
    match: /no wake on LAN MAC/i,
    en: [
      'the node has no address for Wake-on-LAN',
      'No MAC address is set in its options.',
      'Enter the MAC address of its network card in the node’s options.',
    ],
    zh: ['节点没有用于网络唤醒的地址', '节点选项中未设置 MAC 地址。', '请在节点选项中填写其网卡的 MAC 地址。'],
    manual: 'request',
    examples: ["No wake on LAN MAC address defined for 'elm'!"],
  },
]
