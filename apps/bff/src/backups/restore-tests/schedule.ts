import type { GuestSelector, ScheduleAction, TranslatableMessage } from '@steward/contracts'
import { blamesBackup, findRunbook, ok, outcomeOfTest, permissionsForPlan, say } from '@steward/runbooks'
import { requesterHas } from './requester.ts'
import type { RestoreTestResults } from './results.ts'
import { canStart } from '../../changes/runs/batch/plan-batch.ts'
import type { ActionKind } from '../../changes/schedules/action-kind.ts'
import { onGuests, ownerHas } from '../../changes/schedules/permissions.ts'
import { selectionChecks } from '../../changes/schedules/selection-checks.ts'
import { isHeldUp } from '../../changes/runs/batch/busy-guests.ts'
import { whyNotStarted, type Firing, type FiringOutcome } from '../../changes/schedules/firing.ts'
import { selectedGuests } from '../../changes/schedules/guests.ts'
import { hourSec } from '../../runtime/clock.ts'
import { missingTokenCheck } from './plan.ts'
import type { RestoreTestToken } from './token.ts'

export type RestoreTestDeps = { testToken: RestoreTestToken; restoreTests: RestoreTestResults }

export const scheduledRestoreTest: ActionKind<ScheduleAction & { kind: 'restore-test' }, RestoreTestDeps> = {
  catchUpSec: 6 * hourSec,
  waitsLong: true,
  permissions: ({ guests }) => onGuests(guests, 'VM.Backup'),
  grants: () => [],
  sharedToken: { scope: 'restore-test', idOf: ({ testToken }) => testToken.idOf() },
  checks: (actor, action, { testToken }) =>
    selectionChecks(actor, action, async () => [
      (await testToken.actorFor(actor)) ? ok('in-turn', say('schedule.in-turn')) : missingTokenCheck,
    ]),
  fire: (firing, { guests }, { restoreTests }) => fireRestoreTest(firing, guests, restoreTests),
  hasOwnProblem: blamesBackup,
  outcomeOf(run) {
    const test = run.state === 'succeeded' || run.state === 'failed' ? outcomeOfTest(run) : null
    // A copy that was restored, and rightly not started, fails its run.
    const isDone = run.state === 'succeeded' || test?.result === 'restored'
    return test && { state: isDone ? 'succeeded' : 'failed', says: test.says }
  },
}

/** Each plan takes several requests. Guests that were skipped go to the end of the queue, so the next time gets further. */
const maxCandidates = 50

/** Tests the guest whose last test is oldest. One that cannot be tested is recorded as skipped, and the next is tried. */
async function fireRestoreTest(
  { schedule, actor, makePlan }: Firing,
  selector: GuestSelector,
  results: Pick<RestoreTestResults, 'ofCluster' | 'noteSkipped'>,
): Promise<FiringOutcome> {
  const tests = await results.ofCluster(actor.cluster)
  // The tests are listed newest first, so the map keeps the newest of each guest.
  const lastTest = new Map(tests.toReversed().map(({ vmid, id }) => [vmid, id]))
  const queue = selectedGuests(actor, selector, schedule.recurring.savedAt)
    .filter(
      ({ vmid, state }) => state !== 'unknown' && ownerHas(actor, { path: `/vms/${vmid}`, privilege: 'VM.Backup' }),
    )
    .toSorted((a, b) => (lastTest.get(a.vmid) ?? 0) - (lastTest.get(b.vmid) ?? 0))
  let says: TranslatableMessage = say('schedule.no-guests')
  let tried = 0
  for (const { vmid } of queue) {
    if (tried === maxCandidates) break
    if (!(await requesterHas(actor, { path: `/vms/${vmid}`, privilege: 'VM.Backup' }))) continue
    tried += 1
    const made = await makePlan(actor, { runbook: 'restore-test', input: { vmid } })
    // Backups may run for hours. The wait ends when the time counts as missed.
    if (isHeldUp(made)) return { kind: 'wait' }
    const book = findRunbook('restore-test')
    const needs = book && canStart(made) ? permissionsForPlan(book, made.input, made.readings) : []
    const missing = needs.find((need) => !ownerHas(actor, need))
    if (canStart(made) && !missing) return { kind: 'start', made, omitted: null }
    says = missing
      ? say('schedule.permission-lost', {
          user: schedule.recurring.owner,
          privilege: missing.privilege,
          path: missing.path,
        })
      : whyNotStarted(made)
    await results.noteSkipped(schedule.cluster, vmid, says)
  }
  return { kind: 'failed', says }
}
