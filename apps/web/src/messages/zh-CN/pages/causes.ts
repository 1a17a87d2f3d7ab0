import { translationOf } from '@steward/messages'
import type { causes as english } from '../../en/pages/causes.ts'

export const causes = translationOf<typeof english>()({
  cause: '原因',
  unknown: '原因未知',
  'source-task': '{{node}} 上的任务，{{time}}',
  'source-journal': '{{node}} 的系统日志，{{time}}',
  fullLog: '完整日志',
  noLines: '日志中没有错误信息',
  logForbidden: '你没有在 PVE 中读取此日志的权限',
  logUnread: '无法读取日志，因此原因未知',
  repair: '修复方法',
  nextCheck: '下一步检查',
  unknownRemedy: 'Steward 未发现已知原因。请从第一条错误开始阅读完整日志，并查看节点当时的系统日志。',
  ruledOut: '已检查，无异常',
  more: '更多详情',
  askForHelp: '寻求帮助',
  reportHas: '包含日志内容的报告，已知的名称和地址已隐藏。',
  workedSince: '之后的同类任务已成功',
  evidence: '证据',
  reportHasSettings: '包含日志行和设置的报告，已知的名称和地址会被遮盖。',
  useBackup: '回到最近的备份（{{time}}）',
  asNewGuest: '还原为新客户机，当前客户机保持不变',
  restore: '还原',
  nodeBooted: '{{node}} 已启动',
})
