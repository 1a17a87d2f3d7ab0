import { translationOf } from '@steward/messages'
import type { reportStrings as english } from './en.ts'

export const reportStrings = translationOf<typeof english>()({
  critical: '严重',
  warning: '警告',
  notice: '提示',
  fix: '解决方法',
  follows: '相关问题',
  notChecked: '未检查：',
  'not-read-yet': '未加载',
  'no-right': '没有权限',
  'read-failed': '加载失败',
  'not-in-this-version': '该 PVE 版本不支持',
  crashed: '规则出错',
  looked: '已检查规则',
  noCause: '未发现原因',
  intended: '（可能是有意设置）',
  repair: '修复：',
  skipped: '未检查',
})
