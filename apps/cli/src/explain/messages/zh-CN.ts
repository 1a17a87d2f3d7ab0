import { translationOf } from '@steward/messages'
import type { labels as english } from './en.ts'

export const labels = translationOf<typeof english>()({
  cause: '原因：',
  open: '原因尚不确定：',
  evidence: '日志：',
  remedy: '处理方法：',
  check: '下一步检查：',
  none: '此日志中没有已知的失败原因。',
  lines: '最有参考价值的行：',
})
