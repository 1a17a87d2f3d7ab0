import { translationOf } from '@steward/messages'
import type { addresses as english } from '../../en/startup/addresses.ts'

export const addresses = translationOf<typeof english>()({
  reported: '客户机于 {{age}}前报告',
  configured: '在配置中设置',
  age: '{{age}}前',
  unknown: '未知',
  open: '打开 {{host}}',
})
