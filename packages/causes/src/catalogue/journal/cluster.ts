import type { CauseDefinition } from '../../define-cause.ts'
import { freeRootSpace, repairQuorum } from '../../repairs/index.ts'

/** Messages of the journal from corosync, HA and the cluster file system. */
export const journalCluster: readonly CauseDefinition[] = [
  {
    id: 'ha-watchdog-expired',
    programs: ['watchdog-mux'],
    match: /^client (?:\(PID \d+\) )?watchdog expired/,
    overrides: ['corosync-link-down', 'no-quorum'],
    en: [
      'HA has fenced the node',
      'HA did not renew its watchdog for a minute, usually for lack of quorum, so the node was reset.',
      'Find out why corosync lost contact. Give it a second link, on a network without backup or storage traffic.',
    ],
    zh: [
      'HA 已隔离该节点',
      'HA 一分钟内未刷新看门狗（通常因为失去仲裁），节点因此被重置。',
      '请查明 corosync 失联的原因，并在没有备份或存储流量的网络上为其添加第二条链路。',
    ],
    repairs: [repairQuorum],
    examples: ['client watchdog expired - disable watchdog updates'],
  },
  {
    id: 'ha-node-fenced',
    programs: ['pve-ha-crm'],
    match: /^node '(?<peer>[\w.-]+)': state changed from 'unknown' => 'fence'/,
    en: [
      'HA has fenced a node that lost contact',
      '{{peer}} left the cluster, so its HA guests are recovered elsewhere.',
      'Read the end of that node’s journal, and check its power and its corosync links.',
    ],
    zh: [
      'HA 已隔离失联的节点',
      '{{peer}} 已脱离集群，其 HA 客户机将在其他节点上恢复。',
      '请查看该节点日志的末尾，并检查其电源和 corosync 链路。',
    ],
    repairs: [repairQuorum],
    examples: ["node 'elm': state changed from 'unknown' => 'fence'"],
  },
  {
    id: 'corosync-link-down',
    programs: ['corosync'],
    match: /^ *\[KNET *\] link: host: (?<host>\d+) link: (?<link>\d+) is down/,
    en: [
      'a corosync link went down',
      'Link {{link}} to the node with ID {{host}} stopped responding.',
      'Unless that node was rebooting, check cable, switch and load. Give corosync a network of its own and a second link.',
    ],
    zh: [
      'corosync 链路中断',
      '通往 ID 为 {{host}} 的节点的链路 {{link}} 无响应。',
      '如果该节点并非正在重启，请检查线缆、交换机和负载，并为 corosync 提供独立网络和第二条链路。',
    ],
    commands: ['corosync-cfgtool -s'],
    manual: 'hardware',
    examples: ['[KNET  ] link: host: 2 link: 0 is down'],
  },
  {
    id: 'corosync-token-lost',
    programs: ['corosync'],
    match: /^ *\[TOTEM *\] (?:Token has not been received|A processor failed|Retransmit List)/,
    rank: 'symptom',
    en: [
      'corosync’s messages are late or lost',
      'The cluster network is slow or drops packets, or a node has gone.',
      'Keep backup, migration and storage traffic away from corosync’s network, and check its latency and MTU.',
    ],
    zh: [
      'corosync 消息延迟或丢失',
      '集群网络缓慢或丢包，或某个节点已离线。',
      '请让备份、迁移和存储流量避开 corosync 网络，并检查其延迟和 MTU。',
    ],
    manual: 'hardware',
    examples: ['[TOTEM ] Token has not been received in 2737 ms'],
  },
  {
    id: 'quorum-lost',
    programs: ['pmxcfs'],
    match: /^\[status\] notice: node lost quorum/,
    rank: 'symptom',
    en: [
      'the node has lost quorum',
      'The node reaches too few votes, so /etc/pve is read-only.',
      'Start the missing nodes or repair the cluster network.',
    ],
    zh: ['节点已失去仲裁', '节点可达的票数不足，/etc/pve 变为只读。', '请启动缺失的节点或修复集群网络。'],
    repairs: [repairQuorum],
    examples: ['[status] notice: node lost quorum'],
  },
  {
    id: 'pmxcfs-name-unresolved',
    programs: ['pmxcfs'],
    match: /^\[main\] crit: Unable to (?:resolve node name|get local IP address)/,
    en: [
      'the node’s name has no address',
      'The cluster file system does not start unless the host name resolves to a non-loopback address.',
      'Enter the node’s address and name in /etc/hosts, then restart pve-cluster.',
    ],
    zh: [
      '节点名称没有对应地址',
      '主机名必须解析为非回环地址，集群文件系统才能启动。',
      '请在 /etc/hosts 中填写节点的地址和名称，然后重启 pve-cluster。',
    ],
    manual: 'shell',
    examples: ["[main] crit: Unable to resolve node name 'elm' to a non-loopback IP address"],
  },
  {
    id: 'pmxcfs-disk-full',
    programs: ['pmxcfs'],
    match: /^\[database\] crit: .*database or disk is full/,
    overrides: ['pmxcfs-database-error'],
    en: [
      'the root disk is too full for the cluster database',
      'Nothing in /etc/pve can be changed.',
      'Free up space on the root disk, then restart pve-cluster.',
    ],
    zh: ['根磁盘已满，无法写入集群数据库', '/etc/pve 中的内容均无法更改。', '请释放根磁盘空间，然后重启 pve-cluster。'],
    repairs: [freeRootSpace],
    examples: ['[database] crit: commit transaction failed: database or disk is full'],
  },
  {
    id: 'pmxcfs-database-error',
    programs: ['pmxcfs'],
    match: [/^\[database\] crit: /, /^\[main\] crit: memdb_open failed/],
    en: [
      'the cluster database cannot be used',
      'The file /var/lib/pve-cluster/config.db is damaged or cannot be written.',
      'Check the root disk. Keep a copy of the file, then repair it or restore it from a backup or another node.',
    ],
    zh: [
      '集群数据库无法使用',
      '文件 /var/lib/pve-cluster/config.db 已损坏或无法写入。',
      '请检查根磁盘。先保留该文件的副本，再修复，或从备份、其他节点还原。',
    ],
    manual: 'shell',
    examples: [
      "[database] crit: found entry with duplicate name 'lxc'",
      "[main] crit: memdb_open failed - unable to open database '/var/lib/pve-cluster/config.db'",
    ],
  },
  {
    id: 'pmxcfs-mount-blocked',
    programs: ['pmxcfs'],
    match: /^fuse: mountpoint is not empty/,
    en: [
      'files are in the way of /etc/pve',
      'Files were written there while the cluster file system was not mounted.',
      'Move them elsewhere, then restart pve-cluster.',
    ],
    zh: [
      '/etc/pve 被其他文件占用',
      '集群文件系统未挂载时，有文件写入了该目录。',
      '请将这些文件移到别处，然后重启 pve-cluster。',
    ],
    manual: 'shell',
    examples: ['fuse: mountpoint is not empty'],
  },
  {
    id: 'corosync-config-invalid',
    programs: ['corosync'],
    match: [
      /^ *(?:\[MAIN *\] )?parse(?:r error| error in config)/,
      /^ *\[CMAP *\] Received config version \(\d+\) is different/,
    ],
    en: [
      'corosync rejects its configuration',
      'The file corosync.conf is not valid, or is older than the cluster’s.',
      'Correct /etc/corosync/corosync.conf or copy it from a working node, then restart corosync.',
    ],
    zh: [
      'corosync 拒绝了其配置',
      '文件 corosync.conf 无效，或比集群中的版本旧。',
      '请更正 /etc/corosync/corosync.conf 或从正常节点复制，然后重启 corosync。',
    ],
    manual: 'shell',
    examples: [
      '[MAIN  ] parse error in config: No interfaces defined',
      '[CMAP  ] Received config version (5) is different than my config version (4)! Exiting',
    ],
  },
]
