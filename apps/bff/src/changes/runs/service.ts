import type { PlannedStep, RunPlan, RunReply, RunRow } from '@steward/contracts'
import type { TicketAuth } from '@steward/pve-client'
import {
  findRunbook,
  initialStatus,
  isActive,
  hasRunEnded,
  planFromReadings,
  transition,
  type Json,
  type RunRecord,
} from '@steward/runbooks'
import { locksOf } from '../../data/store/tables/run-locks.ts'
import type { RunStore } from '../../data/store/tables/runs.ts'
import type { Schedule } from '../../data/store/tables/schedules.ts'
import type { StoredRun } from '../../data/store/tables/stored-run.ts'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Sessions } from '../../users/sessions/sessions.ts'
import { canSeeRun, ownerOf, toRunActor, type Actor, type Viewer } from '../../users/access/actor.ts'
import type { ActorTokens } from './actor-tokens.ts'
import type { StartedChild } from './batch/batch-deps.ts'
import { isHeldUp } from './batch/busy-guests.ts'
import { decisionsFor, eventForDecision, mayDecide, permissionsToContinue, type Decision } from './decisions.ts'
import { inEnglish } from './english-messages.ts'
import { throwUnavailable } from './execute/errors.ts'
import type { RootTickets } from './execute/root-tickets.ts'
import type { RunExecutor } from './execute/run-executor.ts'
import { recordFromPlan } from './plan/from-plan.ts'
import { reviewIgnoredFields } from './plan/ignored-fields/review.ts'
import type { IgnoredField } from './plan/ignored-fields/unknown.ts'
import { hasPermissionsNow } from './plan/missing-permissions.ts'
import { assertMayOverride } from './plan/override.ts'
import type { PreparedPlan, Planner, PlanRequest } from './plan/plans.ts'
import { assertMayStart, changedSince } from './plan/start-conditions.ts'
import type { SharedGuests } from './reader/guest/shared-guests.ts'
import { previewRunOf } from './schedule/next-run.ts'
import { assertSchedulable } from './schedule/schedulable.ts'
import type { ScheduledChanges } from './schedule/scheduled-changes.ts'
import type { Scheduler } from './schedule/scheduler.ts'
import { toRunReply, toRunRow } from './views.ts'

type ClientRequest = PlanRequest & {
  /** Set for requests over HTTP. Only those are checked for ignored fields, so that stored inputs keep working. */
  unknownFields?: readonly IgnoredField[]
}
export type StartRequest = ClientRequest & {
  hash: string
  key: string
  confirm?: string | undefined
  continues?: number | undefined
  /** A ticket of root@pam for this run and all its child runs. */
  root?: TicketAuth
  planned?: { from: number; until: number } | undefined
}
export type ChildStart = StartedChild & Pick<PlanRequest, 'override'> & { parent: number; shared: SharedGuests }

export type RunService = {
  plan(actor: Actor, wanted: ClientRequest): Promise<RunPlan>
  /** Starts exactly the shown plan; a repeated request returns the same run. */
  start(actor: Actor, start: StartRequest): Promise<{ id: number }>
  /** Starts one child run of a batch, which is checked again but not shown. */
  startChild(actor: Actor, child: ChildStart): Promise<{ id: number }>
  /** Schedules the run that cleans up after the run `follows`, unless nothing is left to remove. */
  scheduleCleanUp(actor: Actor, cleanUp: PlanRequest & { at: number; follows: number }): Promise<void>
  list(viewer: Viewer): Promise<RunRow[]>
  listChildren(viewer: Viewer): Promise<RunRow[]>
  read(viewer: Viewer, id: number): Promise<RunReply>
  decide(actor: Actor, id: number, what: Decision): Promise<void>
  /** The run, or the preview of a scheduled one. Throws unless the viewer may see it. */
  find(viewer: Viewer, id: number): Promise<StoredRun>
  /** Continues the unfinished runs of a token with its successor. */
  handOver(from: Pick<RunRecord, 'cluster' | 'user'>, to: Pick<RunRecord, 'user' | 'actor'>): Promise<void>
  /** Continues the runs that were active when the process ended. */
  resume(): Promise<void>
}

type Deps = {
  clock: Clock
  store: RunStore
  executor: RunExecutor
  roots: Pick<RootTickets, 'put'>
  sessions: Pick<Sessions, 'keepFor'>
  tokens: Pick<ActorTokens, 'keep'>
  scheduler: Pick<Scheduler, 'all' | 'ofRun' | 'runByKey' | 'wake'>
  scheduled: ScheduledChanges
  makePlan: Planner
}

const keptSignInMs = 12 * 3600_000
const keepsSignIn = (made: PreparedPlan): boolean =>
  (made.children ?? [made]).some(({ plan }) => findRunbook(plan.runbook)?.keepsSignIn)

export function createRunService(deps: Deps): RunService {
  const { clock, store, executor, roots, sessions, tokens, scheduler, scheduled, makePlan } = deps

  /** Reads again if another run has changed the objects during the reading. */
  async function planNow(actor: Actor, { unknownFields, ...wanted }: ClientRequest): Promise<PreparedPlan> {
    const made = await makePlan(actor, wanted).catch(throwUnavailable)
    const other = await store.touchedBy(actor.cluster.record.id, made.locks, made.since)
    const current = other === null ? made : await makePlan(actor, wanted).catch(throwUnavailable)
    if (!unknownFields) return current
    return reviewIgnoredFields(current, { input: wanted.input, unknownFields }, { actor, makePlan }).catch(
      throwUnavailable,
    )
  }

  type From = { key: string; parent: number | null; continues?: number; root?: TicketAuth | undefined }
  async function begin(actor: Actor, made: PreparedPlan, { root, ...from }: From): Promise<{ id: number }> {
    const { plan } = recordFromPlan(made)
    const record = newRecord(actor, made, { ...from, at: unixSeconds(clock) })
    const requester = actor.user
    // A child run uses the readings of its batch, and the batch's own changes since then.
    let created = await store.create(
      { record, plan },
      { requester, ...(from.parent === null && { since: made.since }) },
    )
    const reserved = created.kind === 'busy' ? await makeRoom(actor, created.id, made) : null
    if (reserved !== null) created = await store.create({ record, plan }, { requester, reserved })
    if (created.kind === 'touched') throw changedSince()
    if (created.kind === 'busy') throw busy(created.id)
    if (created.kind === 'created') {
      if (root) roots.put(created.id, actor.user, root)
      const run = { ...record, id: created.id }
      try {
        await endReplaced(actor, created.id, made)
        if (actor.kind === 'user' && from.parent === null && keepsSignIn(made))
          await sessions.keepFor(created.id, [{ cluster: run.cluster, user: run.user }], clock.now() + keptSignInMs)
      } finally {
        // A cancel of the parent during the save did not find this child run yet.
        if (from.parent !== null && executor.live(from.parent)?.cancelling)
          transition(run, { kind: 'parent-cancelled' })
        // The run holds its locks from now on, so it must start whatever happened to the replaced one.
        executor.go(run, plan)
      }
    }
    return { id: created.id }
  }

  const replaces = ({ plan }: PreparedPlan, { record }: StoredRun): boolean =>
    findRunbook(plan.runbook)?.replaces?.includes(record.runbook) ?? false

  /** A run that waits for a decision about the same problem is replaced by this one. */
  async function endReplaced({ cluster }: Actor, by: number, made: PreparedPlan): Promise<void> {
    for (const other of await store.waitingOn(cluster.record.id, made.plan.subject))
      if (replaces(made, other)) await executor.overtake(other, by)
  }

  /**
   * Forcing a guest off replaces the shutdown that hangs: that run is ended, and its task is the one to end. Returns
   * the id for the new run.
   */
  async function makeRoom({ cluster }: Actor, id: number, made: PreparedPlan): Promise<number | null> {
    const other = await store.find(cluster.record.id, id)
    if (!other || !replaces(made, other)) return null
    const reserved = await store.reserveId()
    await executor.overtake(other, reserved)
    return reserved
  }

  /**
   * Child runs that have begun are finished, because an incomplete guest is useless. Each can still be cancelled
   * separately.
   */
  async function leaveOutChildren(parent: number): Promise<void> {
    for (const child of await store.childrenOf(parent)) {
      const { record, plan } = executor.own(child)
      if (hasRunEnded(record) || record.state === 'needs-attention') continue
      transition(record, { kind: 'parent-cancelled' })
      await store.save(record)
      executor.go(record, plan)
    }
  }

  const asItStands = (stored: StoredRun): StoredRun => ({
    ...stored,
    record: executor.live(stored.record.id) ?? stored.record,
  })

  async function find(viewer: Viewer, id: number): Promise<StoredRun> {
    const cluster = viewer.cluster.record.id
    const schedule = scheduler.ofRun(id)
    const stored = schedule?.cluster === cluster ? previewRunOf(schedule) : await store.find(cluster, id)
    if (!stored || !canSeeRun(viewer, stored)) throw new AppError('run-unknown', `There is no run R-${id}.`)
    return asItStands(stored)
  }

  /** Deciding about another actor's run needs the run's permissions. PVE is asked, because stored ones may be old. */
  async function assertMayDecide(actor: Actor, record: RunRecord, what: Decision): Promise<void> {
    if (!mayDecide(record, actor, what)) throw refusalOf(record, actor, what)
    // The new actor would inherit the run's overrides.
    if (what === 'take-over' && record.overrides) await assertMayOverride(actor)
    // A recurring schedule checks its owner's permissions itself, each time it fires.
    const isExempt =
      record.user === actor.user || (ownerOf(record) === actor.user && ['cancel', 'start-now'].includes(what))
    if (!isExempt && !(await hasPermissionsNow(actor, permissionsToContinue(record))))
      throw new AppError('forbidden', `You lack the permissions in PVE that R-${record.id} needs.`, {
        reason: { key: 'run-permissions' },
      })
  }

  const logDecision = (actor: Actor, id: number, what: Decision) =>
    store.note(id, unixSeconds(clock), actor.user, { step: null, kind: 'person', text: what })

  async function decideOnSchedule(actor: Actor, schedule: Schedule, what: Decision): Promise<boolean> {
    if (schedule.recurring?.paused) throw tooLate()
    await assertMayDecide(actor, previewRunOf(schedule).record, what)
    if (!(await scheduled.decide(actor, schedule, what))) return false
    await logDecision(actor, schedule.run, what)
    scheduler.wake()
    return true
  }

  async function decideOnRun(actor: Actor, stored: StoredRun, what: Decision): Promise<void> {
    const reopens = hasRunEnded(stored.record) && what === 'undo' && decisionsFor(stored.record, actor).undo
    // A run that has ended or waits for a decision must take its locks again.
    const needsLocks = ['undo', 'undo-anyway', 'retry'].includes(what) && !isActive(stored.record)
    const other = needsLocks ? await store.busy(actor.cluster.record.id, locksOf(stored.plan)) : null
    if (other !== null) throw busy(other)
    // Simultaneous decisions and the engine share one record.
    const { record, plan } = executor.own(stored, reopens)
    await assertMayDecide(actor, record, what)
    if (record.user === actor.user || what === 'take-over') await tokens.keep(actor)
    // The run may have moved on during the two waits above.
    const event = mayDecide(record, actor, what) ? eventForDecision(what, actor, unixSeconds(clock)) : null
    if (!event) throw tooLate()
    transition(record, event)
    await store.save(record)
    await logDecision(actor, record.id, what)
    if (what === 'cancel' && findRunbook(record.runbook)?.batch) await leaveOutChildren(record.id)
    if (hasRunEnded(record)) await executor.close(record, plan)
    else executor.go(record, plan)
    actor.cluster.publishRun(record)
  }

  return {
    find,
    plan: async (actor, wanted) => (await planNow(actor, wanted)).plan,
    async start(actor, { hash, key, confirm, root, planned, continues, ...wanted }) {
      const known = await scheduler.runByKey(actor.cluster.record.id, actor.user, key)
      if (known !== null) return { id: known }
      if (continues !== undefined) await find(actor, continues)
      const { freeze } = actor.cluster
      if (freeze) throw new AppError('frozen', `Changes to this cluster are stopped: ${freeze.reason}`)
      const made = await planNow(actor, wanted)
      assertMayStart(made.plan, { hash, confirm })
      if (planned) {
        assertSchedulable(made, planned, unixSeconds(clock))
        return { id: await scheduled.create(actor, made, { key, window: planned, follows: null, root }) }
      }
      await tokens.keep(actor)
      return begin(actor, made, { key, parent: null, root, ...(continues !== undefined && { continues }) })
    },
    async startChild(actor, { key, parent, shared, forecast, onPlanned, ...wanted }) {
      // The calls depend on whether the guest is running, and PVE's list may still show the state before its last task.
      const made = await makePlan(actor, wanted, { ...shared, guest: null })
      if (made.plan.blocked) throw blockedError(made)
      if (forecast !== undefined) refuseOtherForm(made, forecast)
      await onPlanned?.()
      // If the run was cancelled while this plan was made, this child run has not been cancelled yet.
      if (executor.live(parent)?.cancelling)
        throw new AppError('run-blocked', 'The parent run was cancelled.', { reason: { key: 'parent-cancelled' } })
      return begin(actor, made, { key, parent })
    },
    async scheduleCleanUp(actor, { at, follows, ...wanted }) {
      const made = await planNow(actor, wanted)
      if (findRunbook(wanted.runbook)?.isNeedless?.(made.input, made.readings)) return
      // A clean-up has no latest start. A check that fails now does not matter, because it is planned again at its time.
      await scheduled.create(actor, made, { key: `after:${follows}`, window: { from: at, until: null }, follows })
    },
    async list(viewer) {
      const cluster = viewer.cluster.record.id
      const previews = scheduler
        .all()
        .flatMap((schedule) => (schedule.cluster === cluster && !schedule.recurring ? previewRunOf(schedule) : []))
      // A schedule may have fired between the two reads.
      const byId = new Map([...previews, ...(await store.list(cluster))].map((run) => [run.record.id, run]))
      const visible = [...byId.values()]
        .filter((run) => canSeeRun(viewer, run))
        .toSorted((a, b) => b.record.id - a.record.id)
      return Promise.all(visible.map((run) => toRunRow(asItStands(run), store)))
    },
    async listChildren(viewer) {
      const visible = (await store.newestChildren(viewer.cluster.record.id, 500)).filter((run) =>
        canSeeRun(viewer, run),
      )
      return Promise.all(visible.map((run) => toRunRow(asItStands(run), store)))
    },
    read: async (viewer, id) => toRunReply(await find(viewer, id), { viewer, store, now: unixSeconds(clock) }),
    async decide(actor, id, what) {
      await find(actor, id)
      for (let schedule = scheduler.ofRun(id); schedule; schedule = scheduler.ofRun(id))
        if (await decideOnSchedule(actor, schedule, what)) return
      await decideOnRun(actor, await find(actor, id), what)
    },
    async handOver(from, { user, actor }) {
      for (const stored of await store.unfinished()) {
        if (stored.record.cluster !== from.cluster || stored.record.user !== from.user) continue
        const { record } = executor.own(stored)
        transition(record, { kind: 'take-over', user, actor })
        await store.save(record)
        await store.note(record.id, unixSeconds(clock), user, { step: null, kind: 'person', text: 'take-over' })
      }
      executor.wake()
    },
    async resume() {
      for (const { record, plan } of await store.unfinished())
        if (record.state === 'running' || record.state === 'paused') executor.go(record, plan)
      scheduler.wake()
    },
  }
}

function newRecord(
  actor: Actor,
  made: PreparedPlan,
  { at, ...origin }: Pick<RunRecord, 'key' | 'parent' | 'continues'> & { at: number },
): Omit<RunRecord, 'id'> {
  return {
    ...recordFromPlan(made).record,
    cluster: actor.cluster.record.id,
    ...initialStatus(made.runAs?.user ?? actor.user, made.runAs?.actor ?? toRunActor(actor)),
    address: actor.address,
    ...origin,
    startedAt: at,
  }
}

/** Throws if a child run that was planned from a forecast would now send other calls than the plan showed. */
function refuseOtherForm({ plan, input }: PreparedPlan, forecast: Json): void {
  const book = findRunbook(plan.runbook)
  const shown = book ? planFromReadings(book, input, forecast).steps : []
  const sent = ({ act }: PlannedStep) => (act.kind === 'shell' ? { ...act, by: null } : act)
  if (JSON.stringify(shown.map(sent)) !== JSON.stringify(plan.steps.map(sent)))
    throw new AppError('run-plan-changed', 'The calls no longer match the plan.')
}

function blockedError(made: PreparedPlan): AppError {
  const code = isHeldUp(made) ? 'run-busy' : 'run-blocked'
  const check = made.plan.checks.find(({ level }) => level === 'block')?.says
  if (check) return new AppError(code, inEnglish(check), { says: { check } })
  const [missing] = made.plan.missing
  return new AppError(code, missing ? `${missing.privilege} on ${missing.path} is missing` : 'A check blocks it.')
}

const busy = (id: number) =>
  new AppError('run-busy', `R-${id} is already changing this object. Wait for it, or open it and cancel it.`)

const tooLate = () => new AppError('run-decision-late', 'The run is no longer in a state that allows this. Reload it.')

/** Tells a decision that only the run's owner may make from one that its state rules out. */
function refusalOf(record: RunRecord, actor: Actor, what: Decision): AppError {
  const owner = ownerOf(record)
  if (!mayDecide(record, { ...actor, user: owner }, what)) return tooLate()
  return new AppError('run-decision-late', `R-${record.id} belongs to ${owner}, so ${actor.user} cannot decide this.`, {
    reason: { key: 'run-not-owner', params: { owner } },
  })
}
