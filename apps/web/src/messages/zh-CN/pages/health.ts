import { translationOf } from '@steward/messages'
import type { health as english } from '../../en/pages/health.ts'

export const health = translationOf<typeof english>()({
  compute: '计算',
  network: '网络',
  storage: '存储',
  none: '未发现问题',
  checking: '正在检查',
  guests: '客户机',
  running: '{{count}}/{{all}} 台运行中',
  used: '{{storage}} 的使用率',
})
