import { translationOf } from '@steward/messages'
import type { runActions as english } from '../en/run-actions.ts'

export const runActions = translationOf<typeof english>()({
  actions: '操作',
  hanging: '关机已持续 {{time}}',
  noTemplates: '该节点还没有模板列表。请在其 shell 中运行：pveam update',
  mapping: '映射',
  backupFirst: '先备份',
  moreActions: '更多操作',
  backToPlan: '返回“{{title}}”',
  fullPlan: '完整执行计划',
  snapshotName: '名称',
  stepOf: '第 {{step}} 步，共 {{total}} 步',
  followed: '执行中的操作',
  offWhy: '{{what}}：{{reason}}',
  atWork: '{{title}}：已执行 {{time}}',
  atWorkLocked: '{{title}}：正在等待锁文件，{{time}}后重试',
  atWorkPaused: '{{title}}：{{why}}',
  atWorkNeeds: '{{title}}：待处理',
  atWorkPlanned: '{{title}}：{{time}} 开始',
  nowRuns_other: '{{count}} 项操作执行中',
  nowWaits_other: '{{count}} 项操作等待中',
  nowNeeds_other: '{{count}} 项操作待处理',

  selected_other: '已选 {{count}} 台',
  selectNone: '清除选择',
  tooMany: '最多 {{max}} 台',
  hiddenSelected_other: '其中 {{count}} 台被筛选隐藏',
  startBack: '已重新连接，未开始任何操作。',
  perNode: '每节点并行数',
})
