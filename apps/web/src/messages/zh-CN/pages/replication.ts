import { translationOf } from '@steward/messages'
import type { replication as english } from '../../en/pages/replication.ts'

export const replication = translationOf<typeof english>()({
  oneNode: '复制是把磁盘拷贝到另一个节点，独立节点无法使用',
  noZfs: '复制需要两个节点上有同名的 ZFS 存储',
  add: '添加作业',
  run: '立即运行',
  pause: '暂停',
  resume: '恢复',
  remove: '删除作业和副本',
  removeKeep: '删除作业，保留副本',
  every: '每 {{count}} 分钟',
  synced: '{{age}}前已复制',
  never: '尚未复制',
  paused: '已暂停',
  running: '运行中',
  failed: '失败',
  removing: '删除中',
  unknown: '客户机所在节点未提供状态',
})
