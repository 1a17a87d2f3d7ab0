import { translationOf } from '@steward/messages'
import type { guides as english } from '../en/guides.ts'

export const guides = translationOf<typeof english>()({
  'restore-quorum.title': '恢复仲裁',
  'restore-quorum.steps':
    '启动离线的节点，或检查其网络和 corosync。\n在在线的节点上检查集群状态：\n$ pvecm status\n仅当离线节点已关机并保持关机时，才可在其中一侧调低预期票数：\n$ pvecm expected 1\n切勿在分裂的两侧都这样做：双方会写入相同的磁盘。',
  'restore-quorum.steps_apart':
    '节点都在运行。请检查节点之间的网线、交换机和防火墙。\n在每个节点上检查 corosync 链路：\n$ corosync-cfgtool -s\n不要降低期望票数：两侧会同时写入相同的磁盘。',
})
