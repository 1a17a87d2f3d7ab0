import { translationOf } from '@steward/messages'
import type { nodeLog as en } from '../../en/pages/node-log.ts'

export const nodeLog = translationOf<typeof en>()({
  title: '系统日志',
  search: '搜索日志',
  unit: '单元',
  all: '全部',
  kernel: '内核',
  time: '时间',
  newest: '显示最新',
  chosen: '所选时间：{{time}}',
  earlier: '加载更早的日志',
  later: '加载之后的日志',
  beginning: '没有更早的日志',
  beginningOfUnit: '单元的日志只显示七天。要查看更早的日志，请选择更早的时间。',
  trimmed: '较早的日志已从本页移除。要查看它们，请选择对应的时间。',
  empty: '这段时间没有日志',
  noMatch: '已加载的日志中没有匹配项',
  live: '实时更新',
  notLive: '未实时更新',
  pause: '暂停',
  resume: '继续',
  shown: '显示 {{shown}} 行，已加载 {{loaded}} 行',
})
