import type { GuestRow, RunCheck, ScheduleAction } from '@steward/contracts'
import { block, execPrivilege, isUnsupported, isUpdateFailure, say, warn } from '@steward/runbooks'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import type { UpdateRecords } from './records.ts'
import { mayUseSsh, type Actor } from '../../users/access/actor.ts'
import { canStart } from '../../changes/runs/batch/plan-batch.ts'
import { inEnglish } from '../../changes/runs/english-messages.ts'
import { isHeldUp } from '../../changes/runs/batch/busy-guests.ts'
import { applicationChecks, selectedApplications } from '../applications/schedule.ts'
import {
  nothingToDo,
  reasonOf,
  whyNotStarted,
  type Firing,
  type FiringOutcome,
} from '../../changes/schedules/firing.ts'
import { isSelected, joinNames, selectedGuests } from '../../changes/schedules/guests.ts'
import type { ActionKind } from '../../changes/schedules/action-kind.ts'
import { auditor, grant, pathsOf, privilegesOn } from '../../changes/schedules/permissions.ts'
import { selectionChecks } from '../../changes/schedules/selection-checks.ts'
import { snapshotStorageChecks } from '../../changes/schedules/storage-checks.ts'
import type { Planner } from '../../changes/runs/plan/plans.ts'
import { hourSec } from '../../runtime/clock.ts'

type GuestUpdateAction = Extract<
  ScheduleAction,
  { kind: 'guest-updates' | 'guest-update-check' | 'application-updates' }
>

export type GuestUpdateDeps = { updateRecords: UpdateRecords; makePlan: Planner }
type Kind = ActionKind<GuestUpdateAction, GuestUpdateDeps>

/** PVE 8 has another privilege for running programs in a VM, so there is a second role. */
function kindWith(role: string, installs: boolean): Omit<Kind, 'catchUpSec'> {
  const roleFor = (isBefore9: boolean) => (isBefore9 ? `${role}8` : role)
  return {
    permissions: ({ guests }) =>
      pathsOf(guests)
        .flatMap((path) => privilegesOn(path, role))
        .map((need) => (need.privilege === execPrivilege.privilege ? { ...need, ...execPrivilege } : need)),
    grants: ({ guests }, { isBefore9, mayGrantOnStorages, backupStorages }) => [
      ...pathsOf(guests).map((path) => grant(path, roleFor(isBefore9))),
      ...(installs && mayGrantOnStorages ? [auditor('/storage')] : []),
      ...(installs ? backupStorages : []).map((storage) => grant(`/storage/${storage}`, 'StewardUpdateBackup')),
    ],
    roleForRelease: (held, isBefore9) => (held === roleFor(!isBefore9) ? roleFor(isBefore9) : held),
    checks: (actor, action, { makePlan, updateRecords }) =>
      selectionChecks(actor, action, async (guests) => [
        ...(installs ? await snapshotStorageChecks(actor, guests, makePlan) : []),
        ...guestUpdateChecks(actor, { action, guests }, updateRecords),
      ]),
    sshScope(actor, action) {
      const confirmedGuests = containersToConfirm(actor, action).map(({ vmid }) => vmid)
      // A container may be on any node by the time of its update.
      return { confirmedGuests, sshNodes: confirmedGuests.length > 0 ? actor.cluster.members() : null }
    },
    fire: (firing, action, { updateRecords }) => fireGuestUpdates(firing, action, updateRecords),
    hasOwnProblem: isUpdateFailure,
    isNotDue: (problem) =>
      isUnsupported(problem) ||
      ['guest-update.is-updating', 'guest-update.not-running', 'power.gone'].includes(problem.key),
  }
}

export const scheduledGuestUpdates: Kind = { ...kindWith('StewardGuestUpdate', true), catchUpSec: 2 * hourSec }

export const scheduledUpdateCheck: Kind = {
  ...kindWith('StewardGuestUpdateCheck', false),
  catchUpSec: Infinity,
  isFailureHarmless: true,
}

const isGuestUpdateAction = (action: ScheduleAction): action is GuestUpdateAction =>
  action.kind === 'guest-updates' || action.kind === 'guest-update-check' || action.kind === 'application-updates'

const isContainer = ({ kind }: GuestRow): boolean => kind === 'lxc'

/** The containers in which a schedule may use SSH access: those that root@pam sees selected when saving it. */
const containersToConfirm = (actor: Actor, { guests }: GuestUpdateAction): GuestRow[] =>
  mayUseSsh(actor.user) ? selectedGuests(actor, guests, Infinity).filter(isContainer) : []

const isConfirmed = ({ recurring }: RecurringSchedule, { identities }: Cluster, { id, vmid }: GuestRow): boolean =>
  recurring.confirmedGuests.includes(vmid) && identities.originOf(id).since <= recurring.savedAt

/** Whether a schedule is active, and was saved to run the update script in this guest. */
export function mayEnterGuest(schedule: RecurringSchedule, cluster: Cluster, guest: GuestRow): boolean {
  const {
    paused,
    definition: { action },
  } = schedule.recurring
  if (schedule.cluster !== cluster.record.id || paused || !isGuestUpdateAction(action)) return false
  return isSelected(guest, action.guests) && (!isContainer(guest) || isConfirmed(schedule, cluster, guest))
}

function guestUpdateChecks(
  actor: Actor,
  { action, guests }: { action: GuestUpdateAction; guests: readonly GuestRow[] },
  records: UpdateRecords,
): RunCheck[] {
  const containers = guests.filter(isContainer)
  const names = joinNames(containers, 200)
  // The daily check is saved while updates are being turned on.
  const off = action.kind === 'guest-updates' ? guests.filter(({ vmid }) => !records.guest(actor.cluster, vmid)) : []
  const checks: (RunCheck | false)[] = [
    (containers.length < guests.length || !('vmids' in action.guests)) && {
      id: 'root-in-guests',
      level: 'warning',
      says: say('schedule.root-in-guests'),
    },
    containers.length > 0 &&
      (mayUseSsh(actor.user)
        ? { id: 'containers', level: 'ok', says: say('schedule.confirms-containers', { names }) }
        : ('vmids' in action.guests ? block : warn)('containers', say('schedule.containers-root-only', { names }))),
    off.length > 0 && { id: 'off', level: 'warning', says: say('schedule.updates-off', { names: joinNames(off) }) },
  ]
  const ofApplications =
    action.kind === 'application-updates' ? applicationChecks(actor, { action, guests }, records) : []
  return [...checks.filter((check) => check !== false), ...ofApplications]
}

/** Checks or updates the selected guests that have updates turned on. A stopped guest is never started for it. */
export async function fireGuestUpdates(
  { schedule, actor, mayWait, makePlan }: Firing,
  action: GuestUpdateAction,
  records: UpdateRecords,
): Promise<FiringOutcome> {
  const { savedAt, owner } = schedule.recurring
  const { kind, guests: selector } = action
  const applicationsIn = ({ vmid }: GuestRow) =>
    action.kind === 'application-updates' ? selectedApplications(records.host(actor.cluster, vmid), action) : []
  const isEnabled = (guest: GuestRow) =>
    kind === 'application-updates'
      ? applicationsIn(guest).length > 0
      : (records.guest(actor.cluster, guest.vmid) ??
        (kind === 'guest-update-check' && records.host(actor.cluster, guest.vmid)))
  const enabled = selectedGuests(actor, selector, savedAt).filter(
    (guest) => guest.state !== 'stopped' && isEnabled(guest) && (mayUseSsh(owner) || !isContainer(guest)),
  )
  const unconfirmed = enabled.filter((guest) => isContainer(guest) && !isConfirmed(schedule, actor.cluster, guest))
  const guests = enabled.filter((guest) => !unconfirmed.includes(guest))
  const notConfirmed =
    unconfirmed.length > 0 ? say('schedule.containers-unconfirmed', { names: joinNames(unconfirmed) }) : null
  if (guests.length === 0) return notConfirmed ? { kind: 'failed', says: notConfirmed } : nothingToDo
  // A backup keeps a guest from having a snapshot, and may freeze a VM's agent.
  const isBusy = (guest: GuestRow) => guest.lock !== null && (kind !== 'guest-update-check' || !isContainer(guest))
  if (mayWait && guests.every(isBusy)) return { kind: 'wait' }

  const vmids = guests.map(({ vmid }) => vmid)
  const applications = guests.flatMap((guest) => applicationsIn(guest).map(({ name }) => ({ vmid: guest.vmid, name })))
  const selection = kind === 'guest-updates' ? { vmids } : { vmids: [], applications }
  const made = await makePlan(
    actor,
    kind === 'guest-update-check'
      ? { runbook: 'guest-update-check', input: { vmids, by: 'schedule' } }
      : { runbook: 'guests-update', input: { ...selection, by: 'schedule' }, keepsBusy: true },
  )
  if (mayWait && isHeldUp(made)) return { kind: 'wait' }
  const included = new Set(made.children?.map(({ plan }) => plan.subject.id) ?? made.plan.steps.map(({ id }) => id))
  const leftOut = guests.filter(({ id }) => !included.has(id))
  // A guest may take part with only some of its applications.
  const skipped = made.plan.checks.find(({ id }) => id === 'applications-out')?.says.params?.['names']
  const reason = made.plan.checks.find(({ id }) => (skipped ? /^\d+\//.test(id) : id.startsWith(`${leftOut[0]?.id}/`)))
  const omitted = reason
    ? say('schedule.omitted', { names: skipped ?? joinNames(leftOut), words: inEnglish(reasonOf(reason)) })
    : notConfirmed
  if (canStart(made)) return { kind: 'start', made, omitted, leftOut: [...leftOut, ...unconfirmed] }
  return { kind: 'failed', says: reason && omitted ? omitted : whyNotStarted(made) }
}
