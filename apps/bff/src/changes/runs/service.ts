import type { PlannedStep, RunPlan, RunReply } from '@steward/contracts'
import type { TicketAuth } from '@steward/pve-client'
import { findRunbook, planFromReadings, transition, type Json, type NextRun, type RunRecord } from '@steward/runbooks'
import type { RunHistory } from '../../data/store/tables/run-history.ts'
import type { StoredRun } from '../../data/store/tables/stored-run.ts'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds } from '../../runtime/clock.ts'
import { canSeeRun, type Actor, type Viewer } from '../../users/access/actor.ts'
import type { ActorTokens } from './actor-tokens.ts'
import type { StartedChild } from './batch/batch-deps.ts'
import { isHeldUp } from './batch/busy-guests.ts'
import { createDecider } from './decider.ts'
import type { Decision } from './decisions.ts'
import { inEnglish } from './english-messages.ts'
import { throwUnavailable } from './execute/errors.ts'
import { reviewIgnoredFields } from './plan/ignored-fields/review.ts'
import type { PreparedPlan, Planner, PlanRequest } from './plan/plans.ts'
import { assertMayStart } from './plan/start-conditions.ts'
import type { SharedGuests } from './reader/guest/shared-guests.ts'
import { previewRunOf } from './schedule/next-run.ts'
import { assertSchedulable } from './schedule/schedulable.ts'
import type { ScheduledChanges } from './schedule/scheduled-changes.ts'
import type { Scheduler } from './schedule/scheduler.ts'
import { createRunStarter, type StarterDeps } from './starter.ts'
import { ownDetails } from './own-details.ts'
import { asItStands, createRunLists, type RunLists } from './lists.ts'
import { toRunReply } from './views.ts'
import { maskRunReply } from './masking.ts'
import { createReadCache, type ReadCache } from './reader/read-cache.ts'

type ClientRequest = PlanRequest & {
  /** Set for requests over HTTP. Only those get presets and are checked for fields without effect. */
  isFromClient?: true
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

export type RunService = RunLists & {
  plan(actor: Actor, wanted: ClientRequest): Promise<RunPlan>
  /** Starts exactly the shown plan; a repeated request returns the same run. */
  start(actor: Actor, start: StartRequest): Promise<{ id: number }>
  /** Starts a run that cannot wait, whatever its checks say and although changes are paused. */
  startUnattended(actor: Actor, start: PlanRequest & { key: string; replaces: number | null }): Promise<{ id: number }>
  /** Starts one child run of a batch, which is checked again but not shown. */
  startChild(actor: Actor, child: ChildStart): Promise<{ id: number }>
  /** Schedules the run that cleans up after the run `follows`, unless nothing is left to remove. */
  scheduleCleanUp(actor: Actor, cleanUp: PlanRequest & { at: number; follows: number }): Promise<void>
  read(viewer: Viewer, id: number): Promise<RunReply>
  decide(actor: Actor, id: number, what: Decision): Promise<void>
  /** The run, or the preview of a scheduled one. Throws unless the viewer may see it. */
  find(viewer: Viewer, id: number): Promise<StoredRun>
  /** Continues the unfinished runs of a token with its successor. */
  handOver(from: Pick<RunRecord, 'cluster' | 'user'>, to: Pick<RunRecord, 'user' | 'actor'>): Promise<void>
  /** Continues the runs that were active when the process ended. */
  resume(): Promise<void>
}

type Deps = StarterDeps & {
  tokens: Pick<ActorTokens, 'keep'>
  scheduler: Pick<Scheduler, 'all' | 'ofRun' | 'runByKey' | 'wake'>
  scheduled: ScheduledChanges
  makePlan: Planner
  history: Pick<RunHistory, 'list' | 'listChildren'>
  /** Whether an offer that a run has made at its end no longer fits. */
  isOfferOutdated: (offer: NextRun, run: RunRecord, viewer: Viewer) => boolean
}

export function createRunService(deps: Deps): RunService {
  const { clock, store, executor, tokens, scheduler, scheduled, makePlan } = deps
  const begin = createRunStarter(deps)
  const { decideOnSchedule, decideOnRun } = createDecider(deps)
  /** Nothing is written between a batch's confirmation and the plan of its first child run, so they share replies. */
  let confirmed: { key: string; user: string; cluster: string; cache: ReadCache } | null = null
  function takeConfirmedReplies({ user, cluster }: Actor, parent: number): ReadCache | undefined {
    if (confirmed === null) return undefined
    if (confirmed.user !== user || confirmed.cluster !== cluster.record.id) return undefined
    const { key, cache } = confirmed
    confirmed = null
    return executor.live(parent)?.key === key ? cache : undefined
  }

  /** Reads again if another run has changed the objects during the reading. */
  async function planNow(actor: Actor, { isFromClient, ...request }: ClientRequest): Promise<PreparedPlan> {
    const wanted = { ...request, withPresets: isFromClient }
    const made = await makePlan(actor, wanted).catch(throwUnavailable)
    const other = await store.touchedBy(actor.cluster.record.id, made.locks, made.since)
    if (other !== null) wanted.cache?.clear()
    const current = other === null ? made : await makePlan(actor, wanted).catch(throwUnavailable)
    if (!isFromClient) return current
    return reviewIgnoredFields(current, wanted.input, { actor, makePlan }).catch(throwUnavailable)
  }

  async function find(viewer: Viewer, id: number): Promise<StoredRun> {
    const cluster = viewer.cluster.record.id
    const schedule = scheduler.ofRun(id)
    const stored = schedule?.cluster === cluster ? previewRunOf(schedule) : await store.find(cluster, id)
    if (!stored || !canSeeRun(viewer, stored)) throw new AppError('run-unknown', `There is no run R-${id}.`)
    return asItStands(stored, executor)
  }

  return {
    find,
    async plan(actor, wanted) {
      const { plan, readings: facts } = await planNow(actor, { ...wanted, skipsOffline: true })
      return {
        ...plan,
        ...(await ownDetails[plan.runbook]?.(actor.cluster, plan.subject, { ...plan, facts, steps: [] })),
      }
    },
    async start(actor, { hash, key, confirm, root, planned, continues, ...wanted }) {
      const known = await scheduler.runByKey(actor.cluster.record.id, actor.user, key)
      if (known !== null) return { id: known }
      if (continues !== undefined) await find(actor, continues)
      const { freeze } = actor.cluster
      if (freeze) throw new AppError('frozen', `Changes to this cluster are stopped: ${freeze.reason}`)
      const cache = createReadCache(clock)
      const made = await planNow(actor, { ...wanted, skipsOffline: true, isConfirmation: true, cache })
      assertMayStart(made.plan, { hash, confirm })
      if (planned) {
        assertSchedulable(made, planned, unixSeconds(clock))
        return { id: await scheduled.create(actor, made, { key, window: planned, follows: null, root }) }
      }
      await tokens.keep(actor)
      if (made.children) confirmed = { key, user: actor.user, cluster: actor.cluster.record.id, cache }
      return begin(actor, made, { key, parent: null, root, ...(continues !== undefined && { continues }) })
    },
    async startUnattended(actor, { key, replaces, ...wanted }) {
      const made = await makePlan(actor, wanted).catch(throwUnavailable)
      // Such a plan was refused its readings.
      if (made.plan.steps.length === 0) throw blockedError(made)
      const other = replaces === null ? null : await store.find(actor.cluster.record.id, replaces)
      const reserved = await store.reserveId()
      if (other) await executor.overtake(other, reserved)
      return begin(actor, { ...made, since: await store.moment() }, { key, parent: null, reserved })
    },
    async startChild(actor, { key, parent, shared, forecast, onPlanned, ...wanted }) {
      const cache = takeConfirmedReplies(actor, parent)
      // The calls depend on whether the guest is running, and PVE's list may still show the state before its last task.
      const made = await makePlan(actor, { ...wanted, cache }, { ...shared, guest: null })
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
    ...createRunLists(deps),
    async read(viewer, id) {
      const run = await find(viewer, id)
      const isOutdated = (offer: NextRun) => deps.isOfferOutdated(offer, run.record, viewer)
      return maskRunReply(
        await toRunReply(run, { viewer, store, now: unixSeconds(clock), isOutdated }),
        run.record,
        viewer,
      )
    },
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
