import { translationOf } from '@steward/messages'

/** The strings that surround a rule's own in a notification. They may be read on a phone, without access to Steward. */
const en = {
  problems_one: '{{count}} problem',
  problems_other: '{{count}} problems',
  resolved: 'Resolved: {{title}}',
  resolvedCount_one: '{{count}} problem resolved',
  resolvedCount_other: '{{count}} problems resolved',
  line: '{{severity}}: {{title}}',
  critical: 'Critical',
  warning: 'Warning',
  notice: 'Notice',
  more: '{{count}} more',
  again:
    'It has occurred {{times}} times in a short period. It counts as resolved after 30 minutes without it. Until then, only a lasting critical problem is reported again.',
  causeGone: 'The cause has gone, so a retry should work',
  fix: 'How to fix: {{guide}}',
  cluster: 'Cluster: {{name}}',
  test: 'Test notification',
  testText: 'Steward can send notifications to {{name}}',
  testQuiet: 'Quiet hours are on: from {{from}} to {{to}} ({{timeZone}}), only outages and critical problems are sent',
  deviceRemoved: '{{device}} was removed',
  back: 'Notifications to {{name}} work again',
  backText_one: '{{count}} attempt failed. Problems that were resolved meanwhile are listed in Steward only.',
  backText_other: '{{count}} attempts failed. Problems that were resolved meanwhile are listed in Steward only.',
  heartbeat: 'Heartbeat',
  sensors: 'Sensors',
  report: 'Monthly report: {{name}}',
  reportProblems_one: '{{count}} new problem, {{open}} unresolved',
  reportProblems_other: '{{count}} new problems, {{open}} unresolved',
  reportNew: 'New guests: {{names}}',
  reportGone: 'Removed guests: {{names}}',
  reportRestarted: 'Restarted guests: {{names}}',
  reportStorage: 'Storage {{storage}}: {{percent}} % full, {{size}} GiB',
} as const

const zhCN = translationOf<typeof en>()({
  problems_other: '{{count}} 个问题',
  resolved: '已解决：{{title}}',
  resolvedCount_other: '{{count}} 个问题已解决',
  line: '{{severity}}：{{title}}',
  critical: '严重',
  warning: '警告',
  notice: '提示',
  more: '另有 {{count}} 个',
  again: '短时间内已出现 {{times}} 次。30 分钟内未再出现才算已解决。在此之前，只有持续的严重问题才会再次通知。',
  causeGone: '原因已消除，重试应当可以成功',
  fix: '解决方法：{{guide}}',
  cluster: '集群：{{name}}',
  test: '测试通知',
  testText: 'Steward 可以向 {{name}} 发送通知',
  testQuiet: '已开启免打扰：{{from}} 至 {{to}}（{{timeZone}}）只发送服务中断和严重问题',
  deviceRemoved: '{{device}} 已移除',
  back: '向 {{name}} 发送通知已恢复正常',
  backText_other: '{{count}} 次尝试失败。期间已解决的问题仅在 Steward 中列出。',
  heartbeat: '心跳',
  sensors: '传感器',
  report: '月度报告：{{name}}',
  reportProblems_other: '{{count}} 个新问题，{{open}} 个未解决',
  reportNew: '新增客户机：{{names}}',
  reportGone: '已删除客户机：{{names}}',
  reportRestarted: '重启过的客户机：{{names}}',
  reportStorage: '存储 {{storage}}：已用 {{percent}}%，{{size}} GiB',
})

/** Names of the sensors in Home Assistant. */
export const sensorNames = {
  en: {
    problem: 'Problem',
    problems: 'Problems',
    quorum: 'Quorum',
    cpu: 'CPU usage',
    memory: 'Memory usage',
    storage: 'Storage',
  },
  'zh-CN': {
    problem: '存在问题',
    problems: '问题数',
    quorum: '仲裁',
    cpu: 'CPU 利用率',
    memory: '内存使用率',
    storage: '存储',
  },
} as const

/** The strings for an unreadable cluster, in the same format as a rule's. */
const blind = {
  'blind-away.says': 'Cluster {{name}} is unreachable',
  'blind-away.detail': 'No node answers Steward. The state of the guests is unknown.',
  'blind-away.says_service': '{{service}} is not running in {{name}}',
  'blind-away.detail_service': 'The node answers, but cannot be managed. The state of the guests is unknown.',
  'blind-certificate-changed.says': 'The certificate of {{name}} has changed',
  'blind-certificate-changed.detail': 'Steward sends nothing there until a user has compared it.',
  'blind-token-refused.says': 'PVE rejects Steward’s API token for {{name}}',
  'blind-token-refused.detail': 'Steward cannot read the cluster. The state of the guests is unknown.',
} as const
const blindGuides = {
  'blind-away.title': 'Check power and network of the nodes',
  'blind-away.title_service': 'See the cause on the node: journalctl -b -u {{service}}',
  'blind-certificate-changed.title': 'Compare the fingerprint in Steward’s settings',
  'blind-token-refused.title': 'Create a new API token in Steward’s settings',
} as const

const blindZh = translationOf<typeof blind>()({
  'blind-away.says': '无法连接集群 {{name}}',
  'blind-away.detail': '没有节点响应 Steward，客户机状态未知。',
  'blind-away.says_service': '{{name}} 的 {{service}} 未运行',
  'blind-away.detail_service': '节点有响应，但无法管理，客户机状态未知。',
  'blind-certificate-changed.says': '{{name}} 的证书已更改',
  'blind-certificate-changed.detail': '在有人比对证书之前，Steward 不会向其发送任何数据。',
  'blind-token-refused.says': 'PVE 拒绝了 Steward 访问 {{name}} 的 API 令牌',
  'blind-token-refused.detail': 'Steward 无法读取集群，客户机状态未知。',
})
const blindGuidesZh = translationOf<typeof blindGuides>()({
  'blind-away.title': '检查节点的电源和网络',
  'blind-away.title_service': '在节点上查看原因：journalctl -b -u {{service}}',
  'blind-certificate-changed.title': '在 Steward 设置中比对指纹',
  'blind-token-refused.title': '在 Steward 设置中创建新的 API 令牌',
})

export const notificationStrings = {
  en: { notification: en, rules: blind, guides: blindGuides },
  'zh-CN': { notification: zhCN, rules: blindZh, guides: blindGuidesZh },
} as const
