import type { Runbook, ChildRun } from '../../define-runbook.ts'
import { CloneKeysInput } from '../ssh-keys/clone-keys.ts'
import type { ClonesRequest } from './clones-form.ts'

/** Whether a child run of the wizard puts keys into cloned containers. */
export const isKeysRun = ({ runbook }: ChildRun): boolean => runbook === 'container-clone-keys'

/** The VMID of a failed clone is free again, so the next new guest takes it. Unless the user chose it, another will do. */
export const remainingClones: NonNullable<Runbook<ClonesRequest>['remainder']> = (
  { first },
  left,
  { others, isVmidTaken },
) => {
  // Not parsed: a clone may have failed because of its input, and the run's page must still open.
  const planned = left.flatMap(({ runbook, input }) =>
    runbook === 'guest-clone' && 'newid' in input ? { ...input, newid: Number(input.newid) } : [],
  )
  let spare = Math.max(...planned.map(({ newid }) => newid))
  function nextSpare(): number {
    do spare += 1
    while (isVmidTaken(spare))
    return spare
  }
  const vmids = new Map(
    planned.map(({ newid }) => [newid, first === undefined && isVmidTaken(newid) ? nextSpare() : newid]),
  )
  const keyRuns = [...left, ...keysStillOwed(left, others)].flatMap(({ runbook, input }) => {
    const wanted = runbook === 'container-clone-keys' && CloneKeysInput.safeParse(input).data
    if (!wanted) return []
    const guests = wanted.guests.map(({ vmid, name }) => ({ vmid: vmids.get(vmid) ?? vmid, name }))
    return { runbook, input: { ...wanted, guests }, stage: 1 }
  })
  const clones = planned.map((input) => ({
    runbook: 'guest-clone',
    input: { ...input, newid: vmids.get(input.newid), recheck: true },
    ...(keyRuns.length > 0 && { stage: 0 }),
  }))
  return { runbook: 'many', input: { runs: [...clones, ...keyRuns], perNode: 1 } }
}

/** The keys went into the clones that existed. Those that are made now need the same step. */
function keysStillOwed(left: readonly ChildRun[], others: readonly ChildRun[]): ChildRun[] {
  const missing = new Set(left.map(({ input }) => 'newid' in input && input.newid))
  return others.flatMap((run) => {
    const done = isKeysRun(run) && CloneKeysInput.safeParse(run.input).data
    // Removed from the set, because an earlier remainder lists a clone a second time.
    const guests = done ? done.guests.filter(({ vmid }) => missing.delete(vmid)) : []
    return done && guests.length > 0 ? { runbook: 'container-clone-keys', input: { ...done, guests } } : []
  })
}
