import type { EffectKind } from '@steward/contracts'
import type { Act } from '../acts.ts'
import { resolveTextRefs } from '../text.ts'

const guest = String.raw`/nodes/[^/]+/(?:qemu|lxc)/[^/]+`
const byCall: readonly (readonly [string, EffectKind])[] = [
  ['POST /nodes/[^/]+/status', 'stops-node'],
  [`POST ${guest}/status/(?:stop|shutdown|reboot|reset|suspend)`, 'stops-guest'],
  [`POST ${guest}/status/(?:start|reboot|resume)`, 'starts-guest'],
  [`POST ${guest}/snapshot`, 'takes-snapshot'],
  [`DELETE ${guest}/snapshot/[^/]+`, 'deletes-snapshot'],
  [`POST ${guest}/snapshot/[^/]+/rollback`, 'rolls-back-snapshot'],
  [`DELETE ${guest}`, 'deletes-disks'],
  [String.raw`DELETE /nodes/[^/]+/storage/[^/]+/content/[^/]+%3A(?:\d+%2F)?(?:vm|subvol|base)-\d+-.+`, 'deletes-disks'],
  [`(?:POST|PUT) ${guest}/(?:clone|resize|move_disk|move_volume)`, 'takes-space'],
  ['POST /nodes/[^/]+/(?:qemu|lxc|vzdump|storage/[^/]+/download-url)', 'takes-space'],
]

/** The effects that a write has, judged by the call alone. Tests compare them with those that its runbook declares. */
export function effectsOfCall(act: Act | null): EffectKind[] {
  if (act?.kind === 'shell') return act.command.name === 'packages-upgrade' ? ['installs-packages'] : []
  if (act?.kind !== 'pve') return []
  const path = resolveTextRefs(act.path, () => 'later')
  const call = `${act.method} ${typeof path === 'string' ? path : ''}`
  const { archive, restore, restart, force, delete: removed } = act.parameters
  // This call of vzdump only ends the running backups.
  if (call.endsWith('/vzdump') && 'stop' in act.parameters) return []
  const isRestore = archive !== undefined || restore !== undefined
  const deletesVolume =
    call.endsWith('/config') && (force !== undefined || /\bunused\d/.test(typeof removed === 'string' ? removed : ''))
  return [
    ...byCall.flatMap(([pattern, kind]) => (new RegExp(`^${pattern}$`).test(call) ? [kind] : [])),
    ...(isRestore ? (['relies-on-backup'] as const) : []),
    ...((isRestore && force !== undefined) || deletesVolume ? (['deletes-disks'] as const) : []),
    ...(call.endsWith('/migrate') && restart !== undefined ? (['stops-guest'] as const) : []),
  ]
}
