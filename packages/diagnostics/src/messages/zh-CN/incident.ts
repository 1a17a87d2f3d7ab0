import { translationOf } from '@steward/messages'
import type { incident as english } from '../en/incident.ts'

export const incident = translationOf<typeof english>()({
  'incident.down': '不可用：{{names}}',
  'incident.unknown': '状态未知：{{names}}',
  'incident.stopping': '本次关机涉及：{{names}}',
  'incident.still-off': '仍未恢复：{{names}}',
  'incident.moved-by-ha': 'HA 在 {{duration}}后于 {{node}} 上启动了 {{names}}',
  'incident.moved': '{{duration}}后在 {{node}} 上恢复：{{names}}',
  'incident.back': '{{duration}}后恢复：{{names}}',
  'incident.off': '此后已被关闭：{{names}}',
  'incident.removed': '已不在集群中：{{names}}',
  'incident.kept-running': '未重启：{{names}}',
  'incident.leftover': '故障后仍未恢复：{{names}}',
})
