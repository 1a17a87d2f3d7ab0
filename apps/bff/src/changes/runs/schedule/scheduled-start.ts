import type { PausedFor, RunCheck, Said } from '@steward/contracts'
import {
  findRunbook,
  planDifference,
  PveAway,
  say,
  TicketGone,
  type ScheduledStart,
  type RunRecord,
} from '@steward/runbooks'
import type { RunStore, StoredRun } from '../../../data/store/tables/runs.ts'
import { AppError } from '../../../http/app-error.ts'
import type { Cluster } from '../../../pve/clusters/cluster.ts'
import { seconds, type Clock } from '../../../runtime/clock.ts'
import type { Sessions } from '../../../users/sessions/sessions.ts'
import type { Person } from '../person.ts'
import { fromPlan } from '../plan/from-plan.ts'
import type { Made, Planner } from '../plan/plans.ts'

type Deps = {
  clock: Clock
  store: Pick<RunStore, 'begin' | 'save' | 'note'>
  sessions: Pick<Sessions, 'kept'>
  findCluster(id: string): Cluster | null
  /** The person who started the run, with their sign-in and present rights. */
  personOf(record: RunRecord): Promise<Person>
  makePlan: Planner
}

/** Starts a planned run at its time; returns whether it may continue. */
export type ScheduledStarts = (run: StoredRun) => Promise<boolean>

type Verdict =
  | { kind: 'wait'; why: PausedFor }
  | { kind: 'stop'; says: Said }
  | { kind: 'needless' }
  | { kind: 'begin'; made: Made }

/** Each check reads everything that the plan needs, and an obstacle usually lasts for minutes. */
const lookAgainMs = 60_000
/** A clean-up waits this long for guests that are locked, for example by their backup. Then it leaves them out. */
const patienceSec = 6 * 3600

export function createScheduledStarts(deps: Deps): ScheduledStarts {
  const { clock, store } = deps
  const lookedAtMs = new Map<number, number>()

  async function settle({ record }: StoredRun, pausedFor: PausedFor | null, problem: Said | null) {
    const state = pausedFor === null ? 'needs-attention' : 'paused'
    if (record.state === state && record.pausedFor === pausedFor) return false
    Object.assign(record, { state, pausedFor, problem })
    await store.save(record)
    const text = pausedFor === null ? state : `paused-${pausedFor}`
    await store.note(record.id, seconds(clock), record.user, { step: null, kind: 'state', text })
    deps.findCluster(record.cluster)?.publishRun(record)
    return false
  }

  async function endNeedless({ record }: StoredRun) {
    const endedAt = seconds(clock)
    Object.assign(record, { state: 'cancelled', pausedFor: null, problem: say('planned.needless'), endedAt })
    await store.save(record)
    await store.note(record.id, endedAt, record.user, { step: null, kind: 'state', text: 'cancelled' })
    deps.findCluster(record.cluster)?.publishRun(record)
    return false
  }

  async function begin(run: StoredRun, planned: ScheduledStart, made: Made) {
    const { record } = run
    const { plan, record: now } = fromPlan(made)
    const startedAt = seconds(clock)
    const states = { state: 'running', pausedFor: null, problem: null } as const
    const begun = { plan, record: { ...record, ...now, ...states, startedAt, planned: { ...planned, hasBegun: true } } }
    if (!(await store.begin(begun, made.since))) return settle(run, 'busy', null)
    Object.assign(run.plan, begun.plan)
    // The run may have been cancelled during the save.
    Object.assign(record, begun.record, { cancelling: record.cancelling })
    deps.findCluster(record.cluster)?.publishRun(record)
    return true
  }

  async function judge(run: StoredRun, planned: ScheduledStart): Promise<Verdict> {
    const { record } = run
    const { from, until } = planned
    const now = seconds(clock)
    if (until !== null && now > until) return { kind: 'stop', says: say('planned.missed') }
    const signIn = deps.sessions.kept(record.id)
    if (signIn === 'ended') return { kind: 'stop', says: say('planned.signed-out', { user: record.user }) }
    if (signIn === 'signed-out') return { kind: 'wait', why: 'sign-in' }
    if (now < from) return { kind: 'wait', why: 'time' }
    const cluster = deps.findCluster(record.cluster)
    if (!cluster) return { kind: 'wait', why: 'pve' }
    if (cluster.freeze) return { kind: 'wait', why: 'freeze' }
    if (record.pausedFor !== 'time' && clock.monotonic() - (lookedAtMs.get(record.id) ?? 0) < lookAgainMs)
      return { kind: 'wait', why: record.pausedFor ?? 'time' }
    lookedAtMs.set(record.id, clock.monotonic())
    try {
      const made = await deps.makePlan(await deps.personOf(record), { runbook: record.runbook, input: record.input })
      if (planned.follows !== undefined) {
        if (findRunbook(record.runbook)?.isNeedless?.(made.input, made.facts)) return { kind: 'needless' }
        if (now < from + patienceSec && made.plan.checks.some(({ passes }) => passes))
          return { kind: 'wait', why: 'busy' }
      }
      const against = doubtIn(run, planned, made) ?? newProblem(cluster, planned)
      if (against?.passes || made.plan.busyWith !== null) return { kind: 'wait', why: 'busy' }
      return against ? { kind: 'stop', says: against.says } : { kind: 'begin', made }
    } catch (error) {
      if (error instanceof PveAway || (error instanceof AppError && error.code.startsWith('pve-')))
        return { kind: 'wait', why: 'pve' }
      if (error instanceof TicketGone) return { kind: 'wait', why: 'sign-in' }
      if (error instanceof AppError) return { kind: 'stop', says: say('planned.refused', { words: error.message }) }
      throw error
    }
  }

  return async (run) => {
    const { planned, cancelling } = run.record
    // The engine will see that the run was cancelled before its first step.
    if (!planned || planned.hasBegun || cancelling) return true
    const verdict = await judge(run, planned)
    if (verdict.kind === 'wait') return settle(run, verdict.why, null)
    lookedAtMs.delete(run.record.id)
    if (verdict.kind === 'needless') return endNeedless(run)
    return verdict.kind === 'stop' ? settle(run, null, verdict.says) : begin(run, planned, verdict.made)
  }
}

/** The difference from the confirmed plan, if there is one. */
function doubtIn({ plan, record }: StoredRun, planned: ScheduledStart, made: Made): Doubt | null {
  const known = new Set(plan.checks.map(keyOf))
  const [against] = made.plan.checks
    .filter(({ level, unchecked }) => level !== 'ok' && !unchecked)
    // A person who starts it now has seen the warnings.
    .filter((check) => check.level === 'block' || (planned.until !== null && !known.has(keyOf(check))))
    .toSorted((a, b) => Number(a.passes ?? false) - Number(b.passes ?? false))
  const [missing] = made.plan.missing
  if (missing) return { says: say('planned.missing', { privilege: missing.privilege, path: missing.path }) }
  if (against) return against
  if (made.plan.blocked) return { says: say('planned.changed') }
  const says = planned.until === null ? null : differenceFrom(record, planned, made)
  return says && { says }
}

function differenceFrom(record: RunRecord, { hash }: ScheduledStart, made: Made): Said | null {
  const book = findRunbook(record.runbook)
  if (!book) return say('planned.changed')
  // Child runs are planned when their turn comes; any other run must match the confirmed plan.
  if (book.batch) return partsOf(record, record.facts) === partsOf(record, made.facts) ? null : say('planned.changed')
  if (made.plan.hash === hash) return null
  if (String(fromPlan(made).record.viaSsh) !== String(record.viaSsh ?? [])) return say('planned.ssh-differs')
  return planDifference(book, record, made)
}
type Doubt = Pick<RunCheck, 'says' | 'passes'>

const keyOf = ({ id, level }: RunCheck) => `${level} ${id}`
const partsOf = ({ runbook, input }: RunRecord, facts: RunRecord['facts']) =>
  JSON.stringify(findRunbook(runbook)?.batch?.(input, facts).runs ?? [])

/** Runs without a person who watches, so a new critical problem must be checked first. */
function newProblem(cluster: Cluster, { at, until }: ScheduledStart): Doubt | null {
  const found = [...(cluster.sharedFindings()?.values() ?? [])].filter(
    (row) =>
      row.severity === 'critical' && row.state === 'open' && row.since > at && row.snooze === null && !row.onPurpose,
  )
  return until === null || found.length === 0 ? null : { says: say('planned.problems', { count: found.length }) }
}
