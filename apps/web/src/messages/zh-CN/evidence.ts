/**
 * Translations of evidence labels. The server sends them in English, as PVE field names or short phrases. Only the
 * phrases are translated; field names stay as in PVE's documentation.
 */
const labels: Readonly<Record<string, string>> = {
  'QEMU answers': 'QEMU 是否响应',
  'QNetd host': 'QNetd 主机',
  'security fixes': '安全修复',
  'agent ping': 'Guest Agent 响应',
  'asked at': '查询时间',
  'backup jobs': '备份作业',
  'card under all of them': '共用的网卡',
  'cluster status and HA manager agree': '集群状态与 HA 管理器一致',
  'cores of the guests that run': '运行中客户机的核心数',
  'figures stand still since': '数据停止更新的时间',
  'first seen used': '首次观察到的用量',
  'guests that name it': '使用它的客户机',
  'guests that should run': '应运行的客户机',
  'guests under HA': 'HA 管理的客户机',
  'in no backup job': '没有备份作业的客户机',
  'in the member list': '在成员列表中',
  'its end': '结束状态',
  'last seen used': '最近观察到的用量',
  'listed as': '列为',
  'memory of the guests that run, balloons at their minimum': '运行中客户机的内存（Ballooning 取最小值）',
  'newest installed': '已安装的最新版本',
  'newest release': '最新发布版本',
  'not there': '不存在',
  'repositories of PVE that are enabled': '已启用的 PVE 软件源',
  'run state': '运行状态',
  'running task': '正在运行的任务',
  'without quorum since': '失去仲裁的时间',
  'stopall since': 'stopall 开始时间',
  'logged at': '记录时间',
  'runs since': '运行开始时间',
  'started at': '启动时间',
  'state of the node': '节点状态',
  'stopall before it': '此前的 stopall 任务',
  'tasks listed': '列出的任务',
  'tasks that could own it': '可能持有它的任务',
  'votes configured': '配置的票数',
  'votes expected': '预期票数',
  'votes needed': '所需票数',
  'votes of the QDevice': 'QDevice 的票数',
  'votes present and enough': '在线票数是否足够',
  'votes present': '在线票数',
  'wearout (per cent left)': '剩余寿命（%）',
  'bad sectors': '坏扇区',
  address: '地址',
  answer: '响应',
  attempts: '尝试次数',
  backup: '备份',
  believed: '采信',
  changes: '更改',
  clock: '时钟',
  disk: '磁盘',
  error: '错误',
  path: '路径',
  figures: '数据',
  guests: '客户机',
  interfaces: '网络接口',
  links: '链路',
  message: '消息',
  model: '型号',
  node: '节点',
  nodes: '节点',
  processor: '处理器',
  settings: '设置',
  snapshots: '快照',
  started: '启动时间',
  state: '状态',
  storages: '存储',
  subscription: '订阅',
  task: '任务',
  time: '时间',
  timezone: '时区',
  user: '用户',
  verification: '校验结果',
  view: '视图',
  votes: '票数',
}

const patterns: readonly (readonly [RegExp, (...names: string[]) => string])[] = [
  [/^quorate as (\S+) sees it$/, (node = '') => `${node} 是否有仲裁`],
  [/^(\S+) calls itself a member$/, (node = '') => `${node} 自称为集群成员`],
  [/^clock of (\S+) against Steward's, seconds$/, (node = '') => `${node} 与 Steward 的时钟差（秒）`],
  [/^clock of (\S+), seconds ahead$/, (node = '') => `${node} 的时钟超前（秒）`],
  [/^(\S+) of (\S+)$/, (what = '', whose = '') => `${whose} 的${labels[what] ?? ` ${what}`}`],
]

export function evidenceInChinese(label: string): string {
  const known = labels[label]
  if (known !== undefined) return known
  for (const [pattern, say] of patterns) {
    const found = pattern.exec(label)
    if (found) return say(...found.slice(1))
  }
  return label
}
