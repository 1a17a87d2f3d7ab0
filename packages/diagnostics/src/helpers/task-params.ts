import type { TaskRow } from '@steward/contracts'
import { toParams } from '@steward/messages'
import type { MessageParams } from '../engine/define-rule.ts'
import { phrase } from '../messages/phrases.ts'

/** Nouns for PVE's task types, as in "Migration of web". */
const operations = [
  [/^(qm|vz|ha)start$/, 'start'],
  [/^(qm|vz|ha)stop$/, 'stop'],
  [/^(qm|vz|ha)shutdown$/, 'shutdown'],
  [/^(qm|vz)reboot$/, 'reboot'],
  [/^qmreset$/, 'reset'],
  [/^(qm|vz)suspend$/, 'suspension'],
  [/^(qm|vz)resume$/, 'resumption'],
  [/^(q|vz|ha)migrate$/, 'migration'],
  [/^(qm|vz)snapshot$/, 'snapshot'],
  [/^(qm|vz)delsnapshot$/, 'snapshot-removal'],
  [/^(qm|vz)rollback$/, 'rollback'],
  [/^(qm|vz)clone$/, 'cloning'],
  [/^(qm|vz)create$/, 'creation'],
  [/^(qm|vz)restore$/, 'restore'],
  [/^(qm|vz)destroy$/, 'removal'],
  [/^qmconfig$/, 'configuration'],
  [/^(qmmove|move_volume)$/, 'disk-move'],
  [/^resize$/, 'disk-resize'],
  [/^vzdump$/, 'backup'],
  [/^aptupdate$/, 'package-list-refresh'],
  [/^acmerenew$/, 'certificate-renewal'],
  [/^download$/, 'download'],
] as const

/** The parameters with which a message names a task. Other types keep PVE's name. */
export function taskParams({ type, subject, node }: TaskRow): MessageParams {
  const params = { type, about: subject === '' ? node : subject, node }
  const [, operation] = operations.find(([pattern]) => pattern.test(type)) ?? []
  return operation ? { ...params, ...toParams('operation', phrase(`task.${operation}`)), context: 'named' } : params
}
