import { translationOf } from '@steward/messages'
import type { task as english } from '../en/task.ts'

export const task = translationOf<typeof english>()({
  'task-failed-repeatedly.title': '任务反复失败',
  'task-failed-repeatedly.says': '{{about}} 的 {{type}} 失败 {{count}} 次',
  'task-failed-repeatedly.says_named': '{{about}} 的{{operation}}失败 {{count}} 次',
  'task-failed-repeatedly.says_guest': '{{name}} 的{{operation}}失败 {{count}} 次',
  'task-failed-repeatedly.detail': '{{node}} 上最近的错误：{{error}}',
  'task-failed-repeatedly.cost': '任务始终无法完成',
  'task-running-long.title': '任务运行时间过长',
  'task-running-long.says': '{{about}} 的 {{type}} 已运行 {{hours}} 小时',
  'task-running-long.says_named': '{{about}} 的{{operation}}已运行 {{hours}} 小时',
  'task-running-long.detail': '{{node}} 上的任务日志可显示任务是否仍有进展',
  'task-running-long.cost': '任务结束前，客户机或存储可能被锁定',
  'task-unconfirmed.title': '任务结果未知，节点离线',
  'task-unconfirmed.says': '{{about}} 的 {{type}} 结果未知：{{node}} 离线',
  'task-unconfirmed.says_named': '{{about}} 的{{operation}}结果未知：{{node}} 离线',
  'task-unconfirmed.detail': '因为 {{node}} 离线，PVE 仍将 {{about}} 的 {{type}} 列为运行中',
  'task-unconfirmed.cost': '没有影响。节点上线后，PVE 会更新结果。',
})
