import { toParams } from '@steward/causes'
import type { TaskRow } from '@steward/contracts'
import type { MessageParams } from '../engine/define-rule.ts'

/** Nouns for PVE's task types, as in "Migration of web". */
const operations: readonly (readonly [type: RegExp, en: string, zh: string])[] = [
  [/^(qm|vz|ha)start$/, 'Start', '启动'],
  [/^(qm|vz|ha)stop$/, 'Stop', '停止'],
  [/^(qm|vz|ha)shutdown$/, 'Shutdown', '关机'],
  [/^(qm|vz)reboot$/, 'Reboot', '重启'],
  [/^qmreset$/, 'Reset', '重置'],
  [/^(qm|vz)suspend$/, 'Suspension', '挂起'],
  [/^(qm|vz)resume$/, 'Resumption', '恢复运行'],
  [/^(q|vz|ha)migrate$/, 'Migration', '迁移'],
  [/^(qm|vz)snapshot$/, 'Snapshot', '快照'],
  [/^(qm|vz)delsnapshot$/, 'Snapshot removal', '快照删除'],
  [/^(qm|vz)rollback$/, 'Rollback', '回滚'],
  [/^(qm|vz)clone$/, 'Cloning', '克隆'],
  [/^(qm|vz)create$/, 'Creation', '创建'],
  [/^(qm|vz)restore$/, 'Restore', '还原'],
  [/^(qm|vz)destroy$/, 'Removal', '删除'],
  [/^qmconfig$/, 'Configuration', '配置'],
  [/^(qmmove|move_volume)$/, 'Disk move', '磁盘移动'],
  [/^resize$/, 'Disk resize', '磁盘扩容'],
  [/^vzdump$/, 'Backup', '备份'],
  [/^aptupdate$/, 'Package list refresh', '软件包列表刷新'],
  [/^acmerenew$/, 'Certificate renewal', '证书续订'],
  [/^download$/, 'Download', '下载'],
]

/** The parameters with which a message names a task. Other types keep PVE's name. */
export function taskParams({ type, subject, node }: TaskRow): MessageParams {
  const params = { type, about: subject === '' ? node : subject, node }
  const [, en, zh] = operations.find(([pattern]) => pattern.test(type)) ?? []
  return en && zh ? { ...params, ...toParams('operation', { en, 'zh-CN': zh }), context: 'named' } : params
}
