import type { Runbook } from '../../define-runbook.ts'
import { CloneKeysInput } from '../ssh-keys/clone-keys.ts'
import type { ClonesRequest } from './clones-form.ts'

/** The VMID of a failed clone is free again, so the next new guest takes it. Unless the user chose it, another will do. */
export const remainingClones: NonNullable<Runbook<ClonesRequest>['remainder']> = ({ first }, left, isVmidTaken) => {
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
  const keyRuns = left.flatMap(({ runbook, input }) => {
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
