import { translationOf } from '@steward/messages'
import type { users as english } from '../../en/pages/users.ts'

export const users = translationOf<typeof english>()({
  why: '用户为什么无法执行某项操作或无法登录？',
  who: '用户或令牌',
  where: '范围',
  unknown: '未知',
  allPrivileges: '全部特权',
  realms: '领域（LDAP、Active Directory、OpenID）和两步验证请在 PVE 中设置。',
  everything: '所有对象',
  allGuests: '所有客户机',
  allStorage: '所有存储',
  allNodes: '所有节点',
  allNetworks: '所有网络',
  otherPath: '其他路径',
  path: '路径',
  details: '需转交的信息',
  address: '地址',
  user: '用户名',
  password: '密码',
  token: '令牌 ID',
  secret: '密钥',
  once: '请立即复制：此信息仅显示一次。',
  passwordGone: '密码不再显示。如已丢失，请设置新密码。',
  secretGone: '密钥不再显示。如已丢失，请重新生成。',
  localOnly: '此地址仅在本机可用。',
  showUsers: '查看用户',
})
