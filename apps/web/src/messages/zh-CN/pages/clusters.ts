import { translationOf } from '@steward/messages'
import type { clusters as english } from '../../en/pages/clusters.ts'

export const clusters = translationOf<typeof english>()({
  online: '{{count}} 个在线',
  onlineOf: '{{online}}/{{all}} 个在线',
  signedOut: '尚未登录该集群',
  signIn: '登录',
  away: '已有 {{age}}无法连接',
})
