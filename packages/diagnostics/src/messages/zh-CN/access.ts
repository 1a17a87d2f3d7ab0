import { translationOf } from '@steward/messages'
import type { access as english } from '../en/access.ts'

export const access = translationOf<typeof english>()({
  'reading-account-sees-nothing.title': 'Steward 的账户没有权限',
  'reading-account-sees-nothing.says': 'Steward 的账户没有权限',
  'reading-account-sees-nothing.detail':
    'PVE 列出了 {{nodes}} 个节点，但没有客户机和存储。启用特权分离的 API 令牌需要单独授权。',
  'reading-account-sees-nothing.cost': '无法执行检查',
  'reading-account-tasks-blind.title': 'Steward 的账户无法查看所有任务',
  'reading-account-tasks-blind.says': '{{nodes}} 缺少 Sys.Audit 权限',
  'reading-account-tasks-blind.detail':
    '{{count}} 个节点缺少 Sys.Audit 权限：{{nodes}}。无法查看使用率和其他用户的任务。',
  'reading-account-tasks-blind.cost': '无法诊断卡住的客户机，许多检查也无法执行',
  'own-token-expiring.title': 'Steward 的 API 令牌即将过期',
  'own-token-expiring.says': '{{token}} 即将或已经到期',
  'own-token-expiring.detail': '令牌 {{token}} 还剩 {{days}} 天。过期后 PVE 会拒绝它。',
  'own-token-expiring.cost': 'Steward 用它完成的工作将停止：读取集群、计划任务、看板或由 UPS 触发的关机',
  'user-enabled-but-expired.title': '已过期的用户仍然启用',
  'user-enabled-but-expired.says': '{{user}} 已过期但仍启用',
  'user-enabled-but-expired.detail': '{{user}} 已过期 {{days}} 天，PVE 会拒绝登录。',
  'user-enabled-but-expired.cost': '更改过期日期会恢复其全部权限',
})
