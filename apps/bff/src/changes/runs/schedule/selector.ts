import type { GuestRow } from '@steward/contracts'
import { batchRunbookId } from '@steward/runbooks'
import type { GuestSelector, Schedule } from '../../../data/store/tables/schedules.ts'
import type { PlanRequest } from '../plan/plans.ts'

/** The change that a schedule makes now, given the guests that its actor sees; null if its selector matches none. */
export function requestForSchedule(
  { runbook, input, selector }: Pick<Schedule, 'runbook' | 'input' | 'selector'>,
  guests: readonly GuestRow[],
): PlanRequest | null {
  if (!selector) return { runbook, input }
  const runs = guests
    .filter((guest) => !guest.template && isSelected(guest, selector))
    .map(({ vmid }) => ({ runbook, input: { ...Object(input), vmid } }))
  return runs.length === 0 ? null : { runbook: batchRunbookId, input: { runs, perNode: 1 } }
}

function isSelected({ vmid, tags, pool }: GuestRow, selector: GuestSelector): boolean {
  if ('vmids' in selector) return selector.vmids.includes(vmid)
  return 'tag' in selector ? tags.includes(selector.tag) : pool === selector.pool
}
