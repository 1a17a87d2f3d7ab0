import type { RunImpact } from '@steward/contracts'
import { callTargetOf } from '../acts.ts'
import type { Effect } from '../effect.ts'
import type { Step } from '../step.ts'

export type Affected = NonNullable<RunImpact['affected']>[number]

const ofGuest = (how: Affected['how'], { vmid, name }: { vmid: number; name: string }): Affected => ({
  how,
  name,
  vmid,
})

function affectedBy(effect: Effect): Affected[] {
  if (effect.kind === 'stops-node') return [{ how: 'node-down', name: effect.node }]
  if (effect.kind === 'starts-guest') return effect.guest ? [ofGuest('started', effect.guest)] : []
  if (effect.kind === 'stops-guest') {
    const { guest, after } = effect
    const how = after === 'restarts' ? 'restarted' : after === 'paused' ? after : 'off'
    return guest?.status === 'running' ? [ofGuest(how, guest)] : []
  }
  if (effect.kind === 'rolls-back-snapshot' && !effect.isTakenByRun) {
    const { guest } = effect
    return [ofGuest('rolled-back', guest), ...(guest.status === 'running' ? [ofGuest('off', guest)] : [])]
  }
  if (effect.kind !== 'deletes-disks' || effect.by === 'undo') return []
  const { guest, by, keys = [], orphan } = effect
  if (by === 'unused') return (orphan ? [orphan.volid] : keys).map((name) => ({ how: 'disk-deleted', name }))
  return guest ? [ofGuest(by === 'removal' ? 'removed' : 'overwritten', guest)] : []
}

/** What certainly happens to which thing of the run's own cluster. `steps` must have all effects of their acts. */
export function findAffected(steps: readonly Step[], ofRun: readonly Effect[]): Affected[] {
  const certain = steps.filter((step) => {
    const target = callTargetOf(step.act)
    return !step.isNeeded && (!target || 'node' in target)
  })
  return mergeAffected([...ofRun, ...certain.flatMap(({ effects = [] }) => effects)].flatMap(affectedBy))
}

const guestStates: ReadonlySet<Affected['how']> = new Set(['started', 'restarted', 'paused', 'off', 'removed'])

/** Keeps each guest's last state: one that is stopped and later started is restarted. */
export function mergeAffected(inOrder: readonly Affected[]): Affected[] {
  const merged = new Map<string, Affected>()
  for (const item of inOrder) {
    const key = guestStates.has(item.how) ? String(item.vmid) : JSON.stringify(item)
    const wasInterrupted = (merged.get(key)?.how ?? 'started') !== 'started'
    merged.set(key, item.how === 'started' && wasInterrupted ? { ...item, how: 'restarted' } : item)
  }
  return [...merged.values()]
}
