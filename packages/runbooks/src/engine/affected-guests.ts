import type { TranslatableMessage } from '@steward/contracts'
import { PveUnreachable, ReadRefused } from '../reader/errors.ts'
import { say } from '../say.ts'
import type { InterimState, Step } from '../step.ts'
import { TicketExpired, type EnginePorts } from './ports.ts'
import { hasRunEnded, mayHaveChanged, type RunRecord } from './record.ts'
import { stepRecordOf } from './states.ts'

/**
 * Records which guests a run that stopped early has left removed or off. They are reported before the reason for the
 * stop.
 */
export async function recordAffectedGuests(run: RunRecord, steps: readonly Step[], ports: EnginePorts): Promise<void> {
  const { state } = run
  if (state === 'succeeded' || (!hasRunEnded(run) && state !== 'needs-attention')) return
  const litter = state === 'failed' ? await readLitter(run, steps, ports) : []
  const volumes = litter.map(({ volid }) => volid)
  const left =
    (await readLeft(run, steps, ports)) ??
    (volumes.length > 0
      ? say('engine.left-volumes', { volumes: volumes.join(', '), count: volumes.length })
      : leftBackupsOf(run, steps))
  // A user may have decided meanwhile.
  if (run.state !== state || JSON.stringify(left) === JSON.stringify(run.left ?? null)) return
  run.left = left
  if (litter.length > 0) run.litter = litter
  await ports.save(run)
}

async function readLeft(
  run: RunRecord,
  steps: readonly Step[],
  { proof }: EnginePorts,
): Promise<TranslatableMessage | null> {
  const names = { gone: new Set<string>(), off: new Set<string>() }
  for (const { id, leavesGuest: leaves } of steps) {
    const record = stepRecordOf(run, id)
    const isDone = mayHaveChanged(record) && record.state !== 'undone'
    if (!leaves || !isDone) continue
    // A possible loss is always named. An unfinished shutdown says nothing about a guest that cannot be read.
    const isAssumed = leaves.how === 'gone' || record.state === 'done'
    if (await leaves.is(proof).catch((error: unknown) => isUnreadable(error) && isAssumed))
      names[leaves.how].add(leaves.name)
  }
  const how: InterimState['how'] = names.gone.size > 0 ? 'gone' : 'off'
  const count = names[how].size
  return count === 0 ? null : say(`engine.left-${how}`, { names: [...names[how]].join(', '), count })
}

function leftBackupsOf(run: RunRecord, steps: readonly Step[]): TranslatableMessage | null {
  if (run.state !== 'failed' && run.state !== 'undone') return null
  const made = steps.flatMap(({ id, leavesBackup }) =>
    leavesBackup && mayHaveChanged(stepRecordOf(run, id)) && stepRecordOf(run, id).state !== 'failed'
      ? leavesBackup
      : [],
  )
  const listOf = (key: 'name' | 'storage') => [...new Set(made.map((backup) => backup[key]))].join(', ')
  return made.length === 0
    ? null
    : say('engine.left-backups', { names: listOf('name'), storage: listOf('storage'), count: made.length })
}

/**
 * Finds disks that a failed step has left behind, as PVE may when it cannot create a guest. Without this check, the run
 * cannot claim that nothing was changed.
 */
async function readLitter(run: RunRecord, steps: readonly Step[], { proof }: EnginePorts) {
  const found: { node: string; volid: string }[] = []
  for (const step of steps) {
    const { id, act } = step
    const { state, intent, startedAt } = stepRecordOf(run, id)
    if (!step.leftoverVolumes || act?.kind !== 'pve' || act.node === null || state !== 'failed' || intent === null)
      continue
    const volids = await step
      .leftoverVolumes(proof, startedAt ?? intent.at)
      .catch((error: unknown) => isUnreadable(error) && [])
    for (const volid of volids) found.push({ node: act.node, volid })
  }
  return found
}

/** Accepts the errors which mean that PVE cannot be read, and throws all others. */
function isUnreadable(error: unknown): true {
  if (error instanceof ReadRefused || error instanceof PveUnreachable || error instanceof TicketExpired) return true
  throw error
}
