import type { ScheduleResult, TranslatableMessage } from '@steward/contracts'
import { PveUnreachable, ReadRefused, say, TicketExpired } from '@steward/runbooks'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { toEngineError } from '../runs/execute/errors.ts'
import { afterResult, waitingForTime } from '../runs/schedule/next-run.ts'
import { dueTimes } from '../runs/schedule/recurrence.ts'
import type { ScheduleEdit, StartDecision } from '../runs/schedule/start-check.ts'
import type { AccessCheck } from './access.ts'
import { kindOf, type ActionDeps } from './action-kinds.ts'
import type { Firing, FiringOutcome } from './firing.ts'
import { withUndelivered } from './run-result.ts'

type Deps = ActionDeps & { clock: Clock; checkAccess: AccessCheck; findCluster: (id: string) => Cluster | null }

/** How long to wait before planning again. */
const retryMs = 30_000
/** How long a time waits for a guest that is locked, for example by its backup. Then it goes on without that guest. */
const busyWaitMs = 3600_000

export const pausedBySteward = (
  { recurring }: RecurringSchedule,
  reason: TranslatableMessage,
  at: number,
): ScheduleEdit => ({
  status: waitingForTime,
  recurring: { ...recurring, paused: { at, by: null, reason } },
})

/** Decides what a recurring schedule does once its time has come. */
export function createRecurringStartCheck(deps: Deps): (schedule: RecurringSchedule) => Promise<StartDecision> {
  const { clock, checkAccess, makePlan, findCluster } = deps
  /** For each schedule, the attempts at its current time. */
  const attempts = new Map<number, { from: number; firstMs: number; lastMs: number }>()

  function fire(firing: Firing): Promise<FiringOutcome> {
    const { schedule, actor, mayWait } = firing
    const { definition, confirmedGuests } = schedule.recurring
    const { action } = definition
    const listed = 'guests' in action && 'vmids' in action.guests ? action.guests.vmids : confirmedGuests
    // The VMID may have passed to another guest. Its configuration is about to be read, which will decide.
    if (mayWait && listed.some((vmid) => actor.cluster.identities.isSuspect(actor.clusterView.poller, String(vmid))))
      return Promise.resolve({ kind: 'wait' })
    return kindOf(action).fire(firing, action, deps)
  }

  async function attempt(cluster: Cluster, due: Omit<Firing, 'actor'>): Promise<FiringOutcome | null> {
    const poller = cluster.sharedPoller()
    // After a restart or a sleep, the cluster state may be hours old.
    await poller?.listsNow()
    if (poller && (poller.status().connection.state !== 'connected' || poller.readings().resources === null))
      return null
    try {
      const access = await checkAccess(due.schedule, cluster)
      return 'lost' in access ? { kind: 'pause', reason: access.lost } : await fire({ ...due, actor: access.actor })
    } catch (caught) {
      const error = toEngineError(caught)
      if (error instanceof PveUnreachable || error instanceof TicketExpired) return null
      if (!(error instanceof AppError || error instanceof ReadRefused)) throw error
      return due.mayWait && error instanceof AppError && error.code === 'pve-failed'
        ? { kind: 'wait' }
        : { kind: 'failed', says: say('planned.refused', { words: error.message }) }
    }
  }

  return async (schedule) => {
    const { id, window, status, recurring } = schedule
    const { action, recurrence } = recurring.definition
    const { catchUpSec } = kindOf(action)
    const now = unixSeconds(clock)
    const { dueAt, missedBefore } = dueTimes(recurrence, window.from, now)
    const resultOf = (state: ScheduleResult['state'], says: TranslatableMessage | null): ScheduleResult => ({
      dueAt,
      run: null,
      state,
      says,
      lateSec: now - dueAt,
      missedBefore,
    })
    const wasBusy = status.kind === 'waiting' && status.reason === 'busy'
    if (now - dueAt > catchUpSec)
      return { kind: 'fail', result: resultOf('missed', say(wasBusy ? 'schedule.busy' : 'schedule.missed')) }
    const cluster = findCluster(schedule.cluster)
    if (!cluster || cluster.freeze) return { kind: 'wait', reason: cluster ? 'freeze' : 'pve' }
    if (cluster.upsStatus()?.outage) return { kind: 'wait', reason: 'busy' }

    const earlier = attempts.get(id)?.from === window.from ? attempts.get(id) : undefined
    if (earlier && wasBusy && clock.monotonic() - earlier.lastMs < retryMs) return { kind: 'wait', reason: 'busy' }
    const firstMs = earlier?.firstMs ?? clock.monotonic()
    attempts.set(id, { from: window.from, firstMs, lastMs: clock.monotonic() })
    // The wait ends in time for the other guests, before the whole time would count as missed.
    const mayWait = clock.monotonic() - firstMs < busyWaitMs && now - dueAt < catchUpSec * 0.75
    const outcome = await attempt(cluster, { schedule, dueAt, now, mayWait, makePlan })

    switch (outcome?.kind) {
      case undefined:
        return { kind: 'wait', reason: 'pve' }
      case 'wait':
        return { kind: 'wait', reason: 'busy' }
      case 'pause':
        return { kind: 'edit', edit: pausedBySteward(schedule, outcome.reason, now) }
      case 'nothing-to-do':
        return { kind: 'edit', edit: afterResult(schedule, resultOf(outcome.kind, outcome.says), now) }
      case 'failed':
      case 'missed':
        return { kind: 'fail', result: resultOf(outcome.kind, outcome.says) }
      case 'start':
        return {
          kind: 'start',
          made: outcome.made,
          result: withUndelivered(
            resultOf('running', outcome.omitted),
            outcome.leftOut?.map(({ vmid }) => vmid) ?? [],
            recurring.results,
          ),
        }
    }
  }
}
