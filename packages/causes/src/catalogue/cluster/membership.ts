import type { CauseDefinition } from '../../define-cause.ts'
import { repairNode, showJournal } from '../../repairs/index.ts'

/** Adding and removing nodes and QDevices. */
export const membership: readonly CauseDefinition[] = [
  {
    id: 'join-second-factor',
    match: /TFA-enabled login currently works only/,
    en: [
      'the login needs a second factor',
      'The task cannot ask for root’s code.',
      'Join from a shell with pvecm add, if needed with --use_ssh.',
    ],
    zh: ['登录需要第二因素', '任务无法询问 root 的验证码。', '请在 Shell 中用 pvecm add 加入，必要时加上 --use_ssh。'],
    manual: 'shell',
    examples: ['TFA-enabled login currently works only with a TTY.'],
  },
  {
    id: 'join-links-differ',
    match:
      /no links given but multiple|link \d+ exists in cluster config but|specified for new node doesn't exist|no links and no fallback|cluster has \d+ links, but only/,
    en: [
      'the new node’s links do not match the cluster’s',
      'A node needs one address for each corosync link.',
      'Join with exactly the cluster’s links: link0, link1 and so on.',
    ],
    zh: [
      '新节点的链路与集群不符',
      '每条 corosync 链路都需要一个地址。',
      '加入时请指定与集群一致的链路：link0、link1 等。',
    ],
    manual: 'request',
    examples: [
      'no links given but multiple links found on other nodes, fallback only supported on single-link clusters',
      "corosync: link 1 exists in cluster config but wasn't specified for new node",
      "corosync: link 1 specified for new node doesn't exist in cluster config",
      'no links and no fallback ip (new_node_ip) given, cannot join cluster',
      'cluster has 2 links, but only 1 given',
    ],
  },
  {
    id: 'node-not-clustered',
    match: /is this node part of a cluster|node is not in a cluster/,
    rank: 'symptom',
    en: [
      'the node is not in a cluster',
      'The node has no corosync configuration.',
      'Create a cluster first, or use one of its members.',
    ],
    zh: ['节点不在集群中', '节点没有 corosync 配置。', '请先创建集群，或使用集群成员。'],
    manual: 'request',
    examples: [
      "Error: Corosync config '/etc/pve/corosync.conf' does not exist - is this node part of a cluster?",
      'node is not in a cluster, no join info available!',
    ],
  },
  {
    id: 'node-removes-itself',
    match: /Cannot delete myself from cluster/,
    en: [
      'a node cannot remove itself',
      'Another member must do that.',
      'Move its guests, shut it down, and remove it from another node.',
    ],
    zh: ['节点无法移除自身', '必须由其他成员执行。', '请迁走客户机并关机，再从其他节点移除。'],
    manual: 'request',
    examples: ['Cannot delete myself from cluster!'],
  },
  {
    id: 'node-offline',
    match: /All nodes must be online|node '[\w.-]+' is not online/,
    rank: 'symptom',
    en: ['a node is offline', 'The operation needs that node.', 'Start it or repair its cluster link, then retry.'],
    zh: ['某个节点离线', '此操作需要该节点。', '请启动该节点或修复其集群链路后重试。'],
    repairs: [repairNode],
    examples: ['All nodes must be online! Node elm is offline, aborting.', "node 'elm' is not online"],
  },
  {
    id: 'corosync-not-running',
    match: /Cannot initialize (?:CMAP|QUORUM) service/,
    rank: 'symptom',
    en: [
      'corosync is not running',
      'The node takes no part in the cluster.',
      'Read corosync’s log, correct what it reports, and start it.',
    ],
    zh: ['corosync 未运行', '节点未参与集群。', '请查看 corosync 日志，修正问题后启动。'],
    repairs: [showJournal],
    examples: ['Cannot initialize CMAP service'],
  },
  {
    id: 'qdevice-exists',
    match: /QDevice already configured|QDevice certificate store already/,
    en: [
      'a QDevice is already set up, at least in part',
      'An earlier setup has left its files.',
      'With all nodes online, remove the QDevice or repeat the setup with --force.',
    ],
    zh: [
      'QDevice 已全部或部分配置',
      '之前的配置留下了文件。',
      '请在所有节点在线时移除 QDevice，或加上 --force 重新配置。',
    ],
    manual: 'shell',
    examples: ['QDevice already configured!', 'QDevice certificate store already initialised, set force to delete!'],
  },
  {
    id: 'qdevice-odd-nodes',
    match: /Clusters with an odd node count/,
    en: [
      'a QDevice does not suit an odd number of nodes',
      'The QDevice would become a single point of failure.',
      'Use the cluster without one.',
    ],
    zh: ['奇数个节点不适合使用 QDevice', 'QDevice 会成为单点故障。', '请不要为此集群配置 QDevice。'],
    manual: 'request',
    examples: ['Clusters with an odd node count are not officially supported!'],
  },
  {
    id: 'qdevice-package-missing',
    match: /corosync-q\S+: (?:command )?not found/,
    en: [
      'a package for the QDevice is missing',
      'Both sides need one.',
      'Install corosync-qdevice on every node, and corosync-qnetd on the external host.',
    ],
    zh: [
      '缺少 QDevice 软件包',
      '两端都需要安装。',
      '请在每个节点安装 corosync-qdevice，在外部主机安装 corosync-qnetd。',
    ],
    manual: 'shell',
    examples: ['bash: corosync-qdevice-net-certutil: command not found'],
  },
]
