import { scheduleLimits, type PlannedStep, type RunPlan, type RunReply, type RunRow } from '@steward/contracts'
import {
  chooseConfirm,
  chooseEnd,
  chooseRetry,
  chooseUndo,
  findRunbook,
  planOf,
  isScheduled,
  isActive,
  isOver,
  type Json,
  type ScheduledStart,
  type RunRecord,
} from '@steward/runbooks'
import type { TicketAuth } from '@steward/pve-client'
import { locksOf, type RunStore, type StoredRun } from '../../data/store/tables/runs.ts'
import { AppError } from '../../http/app-error.ts'
import { seconds, type Clock } from '../../runtime/clock.ts'
import type { Sessions } from '../../users/sessions/sessions.ts'
import type { StartedChild } from './batch/batch-deps.ts'
import { throwUnavailable } from './execute/errors.ts'
import type { RootTickets } from './execute/root-tickets.ts'
import type { RunExecutor } from './execute/run-executor.ts'
import { sees, type Person, type Viewer } from './person.ts'
import { fromPlan } from './plan/from-plan.ts'
import { hasNow } from './plan/missing.ts'
import { overridesIn } from './plan/override.ts'
import type { Made, Planner, PlanRequest } from './plan/plans.ts'
import type { SharedGuests } from './reader/guest/shared-guests.ts'
import { decisionsFor, needsOf, toReply, toRow } from './views.ts'
import { inEnglish } from './words.ts'

export type Start = PlanRequest & {
  hash: string
  key: string
  confirm?: string | undefined
  /** A ticket of root@pam for this run and all its parts. */
  root?: TicketAuth
  planned?: { from: number; until: number } | undefined
}
type Later = Pick<ScheduledStart, 'from' | 'until' | 'follows'>
export type ChildStart = StartedChild & Pick<PlanRequest, 'override'> & { parent: number; shared: SharedGuests }
export type Decision =
  | 'confirm'
  | 'cancel'
  | 'retry'
  | 'undo'
  | 'undo-anyway'
  | 'give-up'
  | 'take-over'
  | 'start-now'
  | 'keep-time'

export type RunService = {
  plan(person: Person, wanted: PlanRequest): Promise<RunPlan>
  /** Starts exactly the shown plan; a repeated request returns the same run. */
  start(person: Person, start: Start): Promise<{ id: number }>
  /** Starts one part of a larger run, which is checked again but not shown. */
  startPart(person: Person, part: ChildStart): Promise<{ id: number }>
  /** Schedules the run that cleans up after another one, whose plan has announced it. null: nothing is left. */
  schedule(person: Person, later: PlanRequest & { at: number; follows: number }): Promise<{ id: number } | null>
  list(viewer: Viewer): Promise<RunRow[]>
  read(viewer: Viewer, id: number): Promise<RunReply>
  decide(person: Person, id: number, what: Decision): Promise<void>
  /** The stored run, if this person may see it. */
  find(viewer: Viewer, id: number): Promise<StoredRun>
  /** Continues the runs that were active when the process ended. */
  resume(): Promise<void>
}

type Deps = {
  clock: Clock
  store: RunStore
  executor: RunExecutor
  roots: Pick<RootTickets, 'put'>
  sessions: Pick<Sessions, 'keepFor'>
  makePlan: Planner
}

const { farthestSec, longestWindowSec } = scheduleLimits
/** A run may still be active for this long after its window. */
const afterWindowSec = 12 * 3600

export function createRunService({ clock, store, executor, roots, sessions, makePlan }: Deps): RunService {
  /** Keeps the sign-in of the person who planned the run, or took it over, until it has ended. */
  const keepSignIn = ({ id, cluster, user, elsewhere = {} }: RunRecord, { from, until, follows }: Later) =>
    sessions.keepFor(
      id,
      Object.entries({ ...elsewhere, [cluster]: user }).map(([there, name]) => ({ cluster: there, user: name })),
      ((until ?? from) + (follows === undefined ? afterWindowSec : farthestSec)) * 1000,
    )

  /** Reads again if another run has changed the objects during the reading. */
  async function planNow(person: Person, wanted: PlanRequest): Promise<Made> {
    const made = await makePlan(person, wanted).catch(throwUnavailable)
    const other = await store.touchedBy(person.cluster.record.id, made.holds, made.since)
    return other === null ? made : makePlan(person, wanted).catch(throwUnavailable)
  }

  type From = { key: string; parent: number | null; root?: TicketAuth | undefined; planned?: Later | undefined }
  async function begin(person: Person, made: Made, { root, planned, ...from }: From): Promise<{ id: number }> {
    const at = seconds(clock)
    const { plan } = fromPlan(made)
    const record = {
      ...newRecord(person, made, { ...from, at }),
      ...(planned && { planned: { ...planned, at, hash: made.plan.hash, hasBegun: false } }),
    }
    // A part uses the readings of its run, and the run's own changes since then.
    let created = await store.create({ record, plan }, from.parent === null ? { since: made.since } : {})
    const reserved = created.kind === 'busy' ? await makeRoom(person, created.id, made) : null
    if (reserved !== null) created = await store.create({ record, plan }, { reserved })
    if (created.kind === 'touched') throw changedSince()
    if (created.kind === 'busy')
      throw new AppError('run-busy', `Run R-${created.id} is at work on it. Wait for it, or open it and cancel it.`)
    if (created.kind === 'created') {
      await endReplaced(person, created.id, made)
      if (root) roots.put(created.id, person.user, root, planned?.from)
      if (planned) await keepSignIn({ ...record, id: created.id }, planned)
      // If the run was cancelled during the save, this part has not been cancelled yet.
      const isLeftOut = from.parent !== null && executor.live(from.parent)?.cancelling
      executor.go({ ...record, id: created.id, ...(isLeftOut && { leftOut: true }) }, plan)
    }
    return { id: created.id }
  }

  const replaces = ({ plan }: Made, { record }: StoredRun): boolean =>
    findRunbook(plan.runbook)?.replaces?.includes(record.runbook) ?? false

  /** A run that waits for a decision about the same problem is replaced by this one. */
  async function endReplaced({ cluster }: Person, by: number, made: Made): Promise<void> {
    for (const other of await store.waitingOn(cluster.record.id, made.plan.subject))
      if (replaces(made, other)) await executor.overtake(other, by)
  }

  /**
   * Forcing a guest off replaces the shutdown that hangs: that run is ended, and its task is the one to end.
   * Returns the number for the new run.
   */
  async function makeRoom({ cluster }: Person, id: number, made: Made): Promise<number | null> {
    const other = await store.find(cluster.record.id, id)
    if (!other || !replaces(made, other)) return null
    const reserved = await store.reserveId()
    await executor.overtake(other, reserved)
    return reserved
  }

  /** Parts that have begun are finished, because an incomplete guest is useless. Each can still be cancelled separately. */
  async function leaveOutParts(parent: number): Promise<void> {
    for (const part of await store.childrenOf(parent)) {
      const { record, plan } = executor.own(part)
      if (isOver(record) || record.state === 'needs-attention') continue
      record.leftOut = true
      await store.save(record)
      executor.go(record, plan)
    }
  }

  const asItStands = (stored: StoredRun): StoredRun => ({
    ...stored,
    record: executor.live(stored.record.id) ?? stored.record,
  })

  async function find(viewer: Viewer, id: number): Promise<StoredRun> {
    const stored = await store.find(viewer.cluster.record.id, id)
    if (!stored || !sees(viewer, stored)) throw new AppError('run-unknown', `There is no run R-${id}.`)
    return asItStands(stored)
  }

  return {
    find,
    plan: async (person, wanted) => (await planNow(person, wanted)).plan,
    async start(person, { hash, key, confirm, root, planned, ...wanted }) {
      const known = await store.byKey(person.cluster.record.id, person.user, key)
      if (known !== null) return { id: known }
      const { freeze } = person.cluster
      if (freeze) throw new AppError('frozen', `Changes to this cluster are stopped: ${freeze.reason}`)
      const made = await planNow(person, wanted)
      refuseUnless(made.plan, { hash, confirm })
      if (planned) refuseLater(made, planned, seconds(clock))
      return begin(person, made, { key, parent: null, root, planned })
    },
    async startPart(person, { key, parent, shared, forecast, planned, ...wanted }) {
      // The calls depend on whether the guest is running, and PVE's list may still show the state before its last task.
      const made = await makePlan(person, wanted, { ...shared, guest: null })
      if (made.plan.blocked) throw new AppError('run-blocked', whyBlocked(made.plan))
      if (forecast !== undefined) refuseOtherForm(made, forecast)
      await planned?.()
      // If the run was cancelled while this plan was made, this part has not been cancelled yet.
      if (executor.live(parent)?.cancelling)
        throw new AppError('run-blocked', 'The run that it belongs to was cancelled.')
      return begin(person, made, { key, parent })
    },
    async schedule(person, { at, follows, ...wanted }) {
      const made = await planNow(person, wanted)
      if (findRunbook(wanted.runbook)?.isNeedless?.(made.input, made.facts)) return null
      // It has no latest start, and is planned again at its time, even if a check fails now.
      const planned = { from: at, until: null, follows }
      return begin(person, made, { key: `after:${follows}`, parent: null, planned })
    },
    async list(viewer) {
      const all = await store.list(viewer.cluster.record.id)
      return Promise.all(all.filter((run) => sees(viewer, run)).map((run) => toRow(asItStands(run), store)))
    },
    read: async (viewer, id) => toReply(await find(viewer, id), viewer, store),
    async decide(person, id, what) {
      const stored = await find(person, id)
      const reopens = isOver(stored.record) && what === 'undo' && decisionsFor(stored.record, person).undo
      // A run that has ended or waits for a person must reserve its subject again.
      const takesUp = ['undo', 'undo-anyway', 'retry'].includes(what) && !isActive(stored.record)
      const busy = takesUp ? await store.busy(person.cluster.record.id, locksOf(stored.plan)) : null
      if (busy !== null) throw new AppError('run-busy', `Run R-${busy} is at work on it. Wait for it.`)
      // Simultaneous decisions and the engine share one record.
      const { record, plan } = executor.own(stored, reopens)
      if (!decisionsFor(record, person)[asked[what]])
        throw new AppError('run-decision-late', 'This cannot be decided for the run as it stands. Look at it again.')
      // Stored rights may be minutes old, and this decides about another person's run.
      if (record.user !== person.user && !(await hasNow(person, needsOf(record))))
        throw new AppError('forbidden', `PVE does not give you the rights that R-${id} needs.`)
      decideOn(record, what, { user: person.user, at: seconds(clock) })
      if (record.planned && isScheduled(record) && keepsSignIn.has(what)) await keepSignIn(record, record.planned)
      await store.save(record)
      await store.note(id, seconds(clock), person.user, { step: null, kind: 'person', text: what })
      if (what === 'cancel' && findRunbook(record.runbook)?.batch) await leaveOutParts(id)
      if (isOver(record)) await executor.close(record, plan)
      else executor.go(record, plan)
      person.cluster.publishRun(record)
    },
    async resume() {
      for (const { record, plan } of await store.unfinished())
        if (record.state === 'running' || record.state === 'paused') executor.go(record, plan)
    },
  }
}

function newRecord(
  person: Person,
  made: Made,
  { key, parent, at }: { key: string; parent: number | null; at: number },
): Omit<RunRecord, 'id'> {
  return {
    ...fromPlan(made).record,
    cluster: person.cluster.record.id,
    user: person.user,
    address: person.address,
    key,
    state: 'running',
    pausedFor: null,
    problem: null,
    cancelling: false,
    undoing: false,
    startedAt: at,
    endedAt: null,
    parent,
  }
}

/** A part that was only forecast is sent exactly as shown, or not at all. */
function refuseOtherForm({ plan, input }: Made, forecast: Json): void {
  const book = findRunbook(plan.runbook)
  const shown = book ? planOf(book, input, forecast).steps : []
  const sent = ({ act }: PlannedStep) => (act.kind === 'shell' ? { ...act, by: null } : act)
  if (JSON.stringify(shown.map(sent)) !== JSON.stringify(plan.steps.map(sent)))
    throw new AppError('run-plan-changed', 'It would send something else than the plan has shown.')
}

function whyBlocked({ checks, missing: [missing] }: RunPlan): string {
  const blocking = checks.find(({ level }) => level === 'block')
  if (blocking) return inEnglish(blocking.says)
  return missing ? `${missing.privilege} on ${missing.path} is missing` : 'A check blocks it.'
}

const changedSince = () =>
  new AppError('run-plan-changed', 'Something has changed since this plan was made. Read the new one.')

function refuseUnless(plan: RunPlan, { hash, confirm }: { hash: string; confirm: string | undefined }) {
  if (plan.blocked) throw new AppError('run-blocked', 'A check stands against it. Read the plan again.')
  if (plan.hash !== hash) throw changedSince()
  if (plan.confirm !== null && confirm?.trim() !== plan.confirm)
    throw new AppError('run-not-confirmed', `Type "${plan.confirm}" to confirm.`)
}

/** Steps that need a person, or a statement about the present moment, cannot be planned for later. */
function refuseLater({ plan, input, facts }: Made, { from, until }: { from: number; until: number }, now: number) {
  const { steps, declares, runbook } = plan
  if (overridesIn(plan.checks).length > 0)
    throw new AppError('bad-input', 'A change with an override cannot be scheduled. Start it now.', {
      reason: { key: 'schedule-override' },
    })
  if (findRunbook(runbook)?.batch?.(input, facts).together)
    throw new AppError('bad-input', 'This change cannot be scheduled. Start it now.', {
      reason: { key: 'schedule-impossible' },
    })
  if (declares !== null || steps.some(isByHand))
    throw new AppError('bad-input', 'This needs a person while it runs. Start it now.', {
      reason: { key: 'schedule-manual' },
    })
  if (from > now + farthestSec)
    throw new AppError('bad-input', 'The start must be within the next seven days.', {
      reason: { key: 'schedule-too-far' },
    })
  if (until <= Math.max(from, now) || until - from > longestWindowSec)
    throw new AppError('bad-input', 'The latest start must be in the future, and up to 24 hours after the start.', {
      reason: { key: 'schedule-window' },
    })
}

const isByHand = ({ act }: PlannedStep) => act.kind === 'person' || (act.kind === 'shell' && act.by === 'hand')

const asked = {
  confirm: 'confirm',
  cancel: 'cancel',
  retry: 'retry',
  undo: 'undo',
  'undo-anyway': 'undoAnyway',
  'give-up': 'giveUp',
  'take-over': 'takeOver',
  'start-now': 'startNow',
  'keep-time': 'keepTime',
} as const satisfies Record<Decision, keyof RunReply['may']>

const keepsSignIn = new Set<Decision>(['take-over', 'start-now', 'keep-time'])

function decideOn(record: RunRecord, what: Decision, { user, at }: { user: string; at: number }) {
  switch (what) {
    case 'confirm':
      chooseConfirm(record)
      return
    case 'cancel':
      record.cancelling = true
      return
    case 'take-over':
      record.user = user
      return
    case 'start-now':
      if (record.planned) record.planned = { ...record.planned, from: at, until: null }
      Object.assign(record, { state: 'paused', pausedFor: 'time', problem: null })
      return
    case 'keep-time':
      Object.assign(record, { state: 'paused', pausedFor: 'time', problem: null })
      return
    case 'undo':
    case 'undo-anyway':
      chooseUndo(record, { anyway: what === 'undo-anyway' })
      return
    case 'give-up':
      chooseEnd(record, at)
      return
    case 'retry':
      chooseRetry(record)
  }
}
