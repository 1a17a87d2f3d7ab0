import { translationOf } from '@steward/messages'
import type { firstBackup as english } from '../../en/pages/first-backup.ts'

export const firstBackup = translationOf<typeof english>()({
  lead: '从选择存储到验证备份确实可以还原。可以随时离开此页面，稍后继续。',
  choose: '请选择',
  storage: '选择备份位置',
  storageWhy: '请使用 NAS、Backup Server，或至少一块独立的磁盘',
  storageLocal: '{{storage}} 位于节点本机，其中的备份可能与客户机一同丢失。',
  storageWaiting: '尚无节点报告 {{storage}} 可用',
  job: '安排定时备份',
  jobWhy: '作业由 PVE 自行运行，Steward 未运行时也不受影响',
  jobDone: '已有作业写入 {{storage}}，计划为 {{schedule}}。',
  backup: '备份第一台客户机',
  test: '测试还原',
  testWhy: 'Steward 将备份还原为隔离的副本，启动后再将其删除。客户机本身不受影响。',
  backupWhy: '这可以证明 PVE 能写入该存储。最小的客户机用时最短。',
  backupDone: '{{storage}} 上 {{time}} 的备份',
  noGuests: '尚无客户机可以使用此存储',
})
