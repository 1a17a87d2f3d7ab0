import { translationOf } from '@steward/messages'
import type { webPage as english } from '../../en/pages/web-page.ts'

export const webPage = translationOf<typeof english>()({
  add: '添加链接',
  edit: '编辑网页',
  confirm: '确认',
  proposed: '根据备注或名称推荐，尚未确认',
  proposals: '建议的地址',
  title: '{{name}} 的网页',
  address: '地址',
  hint: '链接将添加到 PVE 的备注中，并每分钟检查一次',
  invalid: '请输入不含密码的 http 或 https 地址，最多 500 个字符',
  unchecked: '未检查',
  'never-reached': '未检查：从未成功连接',
  'needs-approval': '未检查：需要管理员批准',
  approve: '批准检查',
  approveLead: 'Steward 将每分钟访问此地址，包括内网地址。能查看该客户机的用户都能看到 HTTP 状态码。',
  remove: '移除链接',
})
