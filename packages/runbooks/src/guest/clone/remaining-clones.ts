import type { Runbook } from '../../define-runbook.ts'
import type { CloneInput } from './clone.ts'
import type { ClonesRequest } from './clones-form.ts'

/** The VMID of a failed clone is free again, so the next new guest takes it. Unless the user chose it, another will do. */
export const remainingClones: NonNullable<Runbook<ClonesRequest>['remainder']> = ({ first }, left, isVmidTaken) => {
  // Not parsed: a clone may have failed because of its input, and the run's page must still open.
  const planned = left.map(({ input }): CloneInput => Object(input))
  let spare = Math.max(...planned.map(({ newid }) => newid))
  function nextSpare(): number {
    do spare += 1
    while (isVmidTaken(spare))
    return spare
  }
  const runs = planned.map((input) => {
    const newid = first === undefined && isVmidTaken(input.newid) ? nextSpare() : input.newid
    return { runbook: 'guest-clone', input: { ...input, newid, recheck: true } }
  })
  return { runbook: 'many', input: { runs, perNode: 1 } }
}
