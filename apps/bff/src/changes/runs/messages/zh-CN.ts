import { translationOf } from '@steward/messages'
import type { scheduleNames as english } from './en.ts'

export const scheduleNames = translationOf<typeof english>()({
  start: '启动',
  shutdown: '关机',
  reboot: '重启',
  snapshot: '快照',
  'restore-test': '还原测试',
  'node-updates': '更新',
  'guest-updates': '更新',
  'application-updates': '应用更新',
  'guest-update-check': '检查更新',
  'all-guests': '所有客户机',
})
