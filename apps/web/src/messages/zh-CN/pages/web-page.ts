import { translationOf } from '@steward/messages'
import type { webPage as english } from '../../en/pages/web-page.ts'

export const webPage = translationOf<typeof english>()({
  add: '添加链接',
  edit: '编辑网页',
  confirm: '确认',
  proposed: '根据备注或名称推荐，尚未确认',
  title: '{{name}} 的网页',
  address: '地址',
  hint: '链接将添加到 PVE 的备注中',
  invalid: '请输入不含密码的 http 或 https 地址，最多 500 个字符',
  remove: '移除链接',
})
