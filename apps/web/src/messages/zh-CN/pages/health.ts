import { translationOf } from '@steward/messages'
import type { health as english } from '../../en/pages/health.ts'

export const health = translationOf<typeof english>()({
  compute: '计算',
  network: '网络',
  storage: '存储',
  checking: '正在检查',
  unchecked: '部分项目无法检查',
  outdated: '未知：数据已过时',
  'fine-compute': '节点和客户机没有问题',
  'fine-network': '网络没有问题',
  'fine-storage': '存储和备份没有问题',
  more_other: '另有 {{count}} 个问题',
  notices_other: '{{count}} 条提示',
  memory: '内存',
  guests: '客户机',
  running: '{{count}}/{{all}} 台运行中',
  used: '{{storage}} 的使用率',
})
