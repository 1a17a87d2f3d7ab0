import type { PausedFor, ScheduleResult, TranslatableMessage } from '@steward/contracts'
import { findRunbook, PveUnreachable, ReadRefused, say, TicketExpired, serverTraitsOf } from '@steward/runbooks'
import type { Schedule } from '../../../data/store/tables/schedules.ts'
import { AppError } from '../../../runtime/app-error.ts'
import type { Cluster } from '../../../clusters/cluster.ts'
import { unixSeconds, type Clock } from '../../../runtime/clock.ts'
import { refreshUserAccess } from '../../../users/access/permission-refresher.ts'
import type { Sessions } from '../../../users/sessions/sessions.ts'
import type { ActorTokens } from '../actor-tokens.ts'
import type { Credentials } from '../credentials.ts'
import { toEngineError } from '../execute/errors.ts'
import type { PreparedPlan, Planner } from '../plan/plans.ts'
import { previewRunOf } from './next-run.ts'
import { findObstacle } from './obstacles.ts'

/** The edits that a user can make to a schedule before it fires. */
export type ScheduleEdit = Partial<Pick<Schedule, 'user' | 'actor' | 'window' | 'confirmed' | 'status' | 'recurring'>>

export type StartDecision =
  | { kind: 'wait'; reason: PausedFor }
  /** The run must not start unless its user says so. */
  | { kind: 'stop'; problem: TranslatableMessage }
  /** There is nothing for the run to do. */
  | { kind: 'skip'; problem: TranslatableMessage }
  /** A recurring schedule cannot use this time. That is stored as a failed run, and the schedule goes on. */
  | { kind: 'fail'; result: ScheduleResult }
  /** A recurring schedule pauses, or goes on to its next time without a run. */
  | { kind: 'edit'; edit: ScheduleEdit }
  | { kind: 'start'; made: PreparedPlan; result?: ScheduleResult }

/** Decides whether a schedule starts its run now. Once the time has come, this plans the change again. */
export type StartCheck = (schedule: Schedule) => Promise<StartDecision>

type Deps = {
  clock: Clock
  sessions: Pick<Sessions, 'kept'>
  credentials: Credentials
  tokens: Pick<ActorTokens, 'removeIfRevoked'>
  findCluster: (id: string) => Cluster | null
  makePlan: Planner
}

/**
 * How long to wait before planning again. Planning costs several requests, and an obstacle usually lasts for minutes.
 */
const replanMs = 60_000
/** A clean-up waits this long for guests that are locked, for example by their backup. Then it skips them. */
const lockedGuestsWaitSec = 6 * 3600

const wait = (reason: PausedFor): StartDecision => ({ kind: 'wait', reason })
const stop = (problem: TranslatableMessage): StartDecision => ({ kind: 'stop', problem })

/** The start check of one-time schedules. */
export function createStartCheck({ clock, sessions, credentials, tokens, findCluster, makePlan }: Deps): StartCheck {
  const plannedAtMs = new Map<number, number>()

  function checkCredentials(schedule: Schedule): StartDecision | null {
    const { actor, user, run } = schedule
    if (actor.kind === 'token')
      return credentials.authOf(schedule, run) ? null : stop(say('planned.token-refused', { user }))
    const signIn = sessions.kept(run)
    if (signIn === 'ended') return stop(say('planned.signed-out', { user }))
    return signIn === 'signed-out' ? wait('sign-in') : null
  }

  async function planAgain(schedule: Schedule, cluster: Cluster): Promise<StartDecision> {
    const { record } = previewRunOf(schedule)
    // The actor may have lost permissions since the change was scheduled.
    await refreshUserAccess(cluster, schedule.user, cluster.api(credentials.actorOf(record).auth), clock)
    const actor = credentials.actorOf(record)
    // The last poll may be older than a guest's replacement, for example right after Steward's machine has slept.
    if (schedule.mustMatch) await actor.clusterView.poller.listsNow()
    const made = await makePlan(actor, { runbook: schedule.runbook, input: schedule.input })
    if (schedule.follows !== null) {
      if (findRunbook(schedule.runbook)?.isNeedless?.(made.input, made.readings))
        return { kind: 'skip', problem: say('planned.needless') }
      const mayWait = unixSeconds(clock) < schedule.window.from + lockedGuestsWaitSec
      if (mayWait && made.plan.checks.some(({ passes }) => passes)) return wait('busy')
    }
    const obstacle = findObstacle(schedule, made, actor)
    if (obstacle?.isBrief) plannedAtMs.delete(schedule.run)
    if (obstacle?.passes || made.plan.busyWith !== null) return wait('busy')
    return obstacle ? stop(obstacle.says) : { kind: 'start', made }
  }

  async function onError({ actor, user }: Schedule, cluster: Cluster, error: unknown): Promise<StartDecision> {
    if (error instanceof PveUnreachable || (error instanceof AppError && error.code.startsWith('pve-')))
      return wait('pve')
    if (error instanceof TicketExpired) {
      if (actor.kind === 'token') await tokens.removeIfRevoked(cluster, user)
      return wait('sign-in')
    }
    if (error instanceof AppError || error instanceof ReadRefused)
      return stop(say('planned.refused', { words: error.message }))
    throw error
  }

  return async (schedule) => {
    const { run, window, status } = schedule
    const now = unixSeconds(clock)
    if (window.until !== null && now > window.until) return stop(say('planned.missed'))
    const unauthorized = checkCredentials(schedule)
    if (unauthorized) return unauthorized
    if (now < window.from) return wait('time')
    const cluster = findCluster(schedule.cluster)
    if (!cluster) return wait('pve')
    if (cluster.freeze) return wait('freeze')
    if (cluster.upsStatus()?.outage && !serverTraitsOf(schedule.runbook).emergency) return wait('busy')
    for (const [id, atMs] of plannedAtMs) if (clock.monotonic() - atMs >= replanMs) plannedAtMs.delete(id)
    if (status.kind === 'waiting' && status.reason !== 'time' && plannedAtMs.has(run)) return wait(status.reason)
    plannedAtMs.set(run, clock.monotonic())
    return planAgain(schedule, cluster).catch((error: unknown) => onError(schedule, cluster, toEngineError(error)))
  }
}
