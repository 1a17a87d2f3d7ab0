import type { GuestRow, ScheduleAction } from '@steward/contracts'
import { batchRunbookId, say } from '@steward/runbooks'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import { canStart } from '../runs/batch/plan-batch.ts'
import { inEnglish } from '../runs/english-messages.ts'
import type { PlanRequest } from '../runs/plan/plans.ts'
import { localLabel } from '../runs/schedule/recurrence.ts'
import { isHeldUp } from '../runs/batch/busy-guests.ts'
import { nothingToDo, whyNotStarted, type Firing, type FiringOutcome } from './firing.ts'
import { joinNames, selectedGuests, stopsSteward } from './guests.ts'
import { isOvertaken } from './missed-times.ts'

export type GuestAction = ScheduleAction & { kind: 'start' | 'shutdown' | 'reboot' | 'snapshot' }

/** Starts, shuts down, reboots or takes snapshots of the guests that need it. */
export async function fireForGuests(
  firing: Firing,
  action: GuestAction,
  others: readonly RecurringSchedule[],
  isBrokenByUpdate: (guest: GuestRow) => boolean = () => false,
): Promise<FiringOutcome> {
  const { schedule, actor, dueAt, now, mayWait, makePlan } = firing
  const selected = selectedGuests(actor, action.guests, schedule.recurring.savedAt)
  if (selected.length === 0) return { kind: 'failed', says: say('schedule.no-guests') }
  const needed = selected.filter((guest) => !stopsSteward(action, guest) && needsAction(guest, action, firing))
  const current = needed.filter((guest) => !isOvertaken(guest, { kind: action.kind, dueAt, now, others }))
  if (current.length === 0)
    return needed.length === 0 ? nothingToDo : { kind: 'missed', says: say('schedule.overtaken') }
  // A plan for a guest on a node that is off would make all the others wait for that node.
  const unknown = current.filter(({ state }) => state === 'unknown')
  // A newer snapshot would push out good ones, and on ZFS block the rollback of the update.
  const broken = action.kind === 'snapshot' ? current.filter(isBrokenByUpdate) : []
  const skipped = [...new Set([...unknown, ...broken])]
  const guests = inStartOrder(
    current.filter((guest) => !skipped.includes(guest)),
    action,
    firing,
  )
  const skippedSays =
    unknown.length > 0
      ? say('schedule.state-unknown', { names: joinNames(unknown) })
      : say('schedule.broken-by-update', { names: joinNames(broken) })
  if (guests.length === 0)
    return mayWait && unknown.length > 0 ? { kind: 'wait' } : { kind: 'failed', says: skippedSays }
  const isOrdered = action.kind !== 'snapshot' && guests.some((guest) => startOrderOf(guest, firing) !== null)
  // While any guest is free, the run starts, and waits for each busy one by itself.
  const holdsUpAll = (busy: readonly unknown[]) => mayWait && busy.length >= guests.length
  if (holdsUpAll(guests.filter(({ lock }) => lock !== null && lock !== 'suspended'))) return { kind: 'wait' }

  const orders = [...new Set(guests.map((guest) => startOrderOf(guest, firing)))]
  const runs = guests.map((guest) => ({
    ...requestFor(guest.vmid, action, firing),
    ...(isOrdered && { stage: orders.indexOf(startOrderOf(guest, firing)) }),
  }))
  const [only] = runs
  const perNode = action.kind === 'snapshot' || isOrdered ? 1 : 4
  const made = await makePlan(
    actor,
    only && runs.length === 1 ? only : { runbook: batchRunbookId, input: { runs, perNode }, keepsBusy: mayWait },
  )
  const plans = made.children ?? [made]
  if (holdsUpAll(plans.filter(isHeldUp))) return { kind: 'wait' }
  const unable = plans.filter((child) => !canStart(child) && !(mayWait && isHeldUp(child)))
  const [first] = unable
  if (!first) return { kind: 'start', made, omitted: skipped.length > 0 ? skippedSays : null, leftOut: skipped }
  if (!made.children) return { kind: 'failed', says: whyNotStarted(first) }
  const leftOut = [...guests.filter(({ id }) => unable.some(({ plan }) => plan.subject.id === id)), ...skipped]
  const omitted = say('schedule.omitted', { names: joinNames(leftOut), words: inEnglish(whyNotStarted(first)) })
  return made.plan.blocked ? { kind: 'failed', says: omitted } : { kind: 'start', made, omitted, leftOut }
}

function needsAction({ id, state }: GuestRow, { kind }: GuestAction, { schedule, actor }: Firing): boolean {
  if (state === 'unknown') return true
  if (kind !== 'snapshot') return (kind === 'start') === (state === 'stopped')
  // Identical snapshots of a stopped guest would push out the useful ones.
  const last = schedule.recurring.results.find(
    (result) => result.state === 'succeeded' || result.state === 'nothing-to-do',
  )
  const stoppedSince = state === 'stopped' ? actor.clusterView.diagnosis.stoppedSince(id) : null
  return !last || stoppedSince === null || stoppedSince > last.dueAt + last.lateSec
}

function requestFor(vmid: number, action: GuestAction, { schedule: { recurring }, dueAt }: Firing): PlanRequest {
  if (action.kind !== 'snapshot') return { runbook: 'guest-power', input: { vmid, action: action.kind } }
  const limits = { 'keep-last': action['keep-last'], keepDays: action.keepDays }
  const label = localLabel(dueAt, recurring.definition.recurrence.timeZone)
  return { runbook: 'guest-snapshot-rotate', input: { vmid, series: recurring.series, label, ...limits } }
}

function startOrderOf({ id }: GuestRow, { actor }: Firing): number | null {
  const startup = actor.clusterView.poller.gathered().inputs.guestConfigs.read.get(id)?.value.values['startup']
  const [, order] = /(?:^|order=)(\d+)/.exec(startup ?? '') ?? []
  return order === undefined ? null : Number(order)
}

/** As in PVE: guests without a start order start last and shut down first. */
function inStartOrder(guests: readonly GuestRow[], { kind }: GuestAction, firing: Firing): GuestRow[] {
  const orderOf = (guest: GuestRow) => startOrderOf(guest, firing) ?? Number.MAX_SAFE_INTEGER
  return guests.toSorted((a, b) => (orderOf(a) - orderOf(b)) * (kind === 'shutdown' ? -1 : 1))
}
