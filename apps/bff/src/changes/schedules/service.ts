import type { CallResult, ScheduleDefinition, SchedulePlan, ScheduleRow, TranslatableMessage } from '@steward/contracts'
import { batchRunbookId } from '@steward/runbooks'
import PQueue from 'p-queue'
import {
  isRecurring,
  type ConfirmedPlan,
  type Recurring,
  type RecurringSchedule,
} from '../../data/store/tables/schedules.ts'
import type { SettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds } from '../../runtime/clock.ts'
import type { Actor, Viewer } from '../../users/access/actor.ts'
import type { ActorTokens } from '../runs/actor-tokens.ts'
import { inEnglish } from '../runs/english-messages.ts'
import { waitingAfter } from '../runs/schedule/next-run.ts'
import type { Scheduler } from '../runs/schedule/scheduler.ts'
import type { ScheduleEdit } from '../runs/schedule/start-check.ts'
import type { RunService } from '../runs/service.ts'
import { titleOf } from './guests.ts'
import type { ScheduleMonitor } from './monitor.ts'
import { permissionChecks, planSchedule, type PlanDeps } from './plan.ts'
import { mayEdit, maySee, toScheduleRow } from './rows.ts'
import { createScheduleTokens } from './schedule-tokens.ts'
import { shortIdOf, type ScheduleRequest } from './token.ts'
import { toAuditCalls } from '../../tokens/own-tokens.ts'

type Request = ScheduleDefinition & { key: string; id?: number | undefined }

/** Recurring schedules as users manage them. Each is visible to its owner and to administrators. */
export type ScheduleService = {
  list(viewer: Viewer): Promise<ScheduleRow[]>
  plan(actor: Actor, request: Request): Promise<SchedulePlan>
  save(actor: Actor, request: Request & { hash: string }): Promise<ScheduleRow>
  /** A schedule that may not act stays paused, with the current reason. */
  setPaused(actor: Actor, id: number, isPaused: boolean): Promise<ScheduleRow>
  /** Returns the id of the schedule's token if PVE did not remove it. */
  remove(actor: Actor, id: number): Promise<string | null>
}

type Deps = PlanDeps & {
  scheduler: Scheduler
  monitor: ScheduleMonitor
  tokens: ActorTokens
  auditSettings: SettingsAuditor
  runs: Pick<RunService, 'handOver'>
}

const maxSchedules = 2000

export function createScheduleService(deps: Deps): ScheduleService {
  const { clock, scheduler, monitor, checkAccess, auditSettings } = deps
  const { visibleTo, find, findEditable } = createScheduleFinder(scheduler)
  const { setUpToken, dropToken, handOverCleanUps } = createScheduleTokens(deps)
  /** Saving takes several calls to PVE, and a repeated request must find the result of the first. */
  const saves = new PQueue({ concurrency: 1 })
  const rowOf = (viewer: Viewer, id: number) => toScheduleRow(find(viewer, id), viewer, unixSeconds(clock))

  const requestOf = (actor: Actor, { id, action, recurrence, key }: Request): ScheduleRequest => ({
    action,
    recurrence,
    key,
    replaces: id === undefined ? null : findEditable(actor, id),
  })

  /** The scheduler refuses an edit of a schedule that has just fired, so it is applied to the new state. */
  async function edit(viewer: Viewer, id: number, change: (schedule: RecurringSchedule) => ScheduleEdit) {
    for (let isDone = false; !isDone;) {
      const schedule = find(viewer, id)
      isDone = await scheduler.edit(schedule, change(schedule), () => Promise.resolve())
    }
    scheduler.wake()
  }

  const audit = (
    action: string,
    actor: Actor,
    { id, definition }: Pick<ScheduleRow, 'id' | 'definition'>,
    results: readonly CallResult[] = [],
  ) =>
    auditSettings(action, actor, `${id} ${JSON.stringify(definition)}`, {
      cluster: actor.cluster.record.id,
      calls: toAuditCalls(results),
    })

  /** Its run would lose its token. */
  async function assertIdle(viewer: Viewer, id: number) {
    await monitor.check()
    const active = find(viewer, id).recurring.results.find(({ state }) => state === 'running')
    if (active)
      throw new AppError('run-busy', `R-${active.run} of this schedule is running. Wait for it, or cancel it.`)
  }

  /** Resumes a schedule at its next time, or pauses it if PVE says that it may not act. */
  async function resumeIfAllowed(actor: Actor, id: number) {
    const access = await checkAccess(find(actor, id), actor.cluster)
    const at = unixSeconds(clock)
    const paused = 'lost' in access ? { at, by: null, reason: access.lost } : null
    await edit(actor, id, ({ recurring }) => waitingAfter({ ...recurring, paused }, at, at))
  }

  async function save(actor: Actor, { hash, ...wanted }: Request & { hash: string }): Promise<ScheduleRow> {
    const repeated = visibleTo(actor).find(
      ({ recurring }) => recurring.savedKey === wanted.key && recurring.owner === actor.user,
    )
    if (repeated) return rowOf(actor, repeated.id)
    const request = requestOf(actor, wanted)
    const { action, recurrence, key, replaces } = request
    const prepared = await planSchedule(actor, request, deps)
    const { plan, setUp, confirmedGuests } = prepared
    const block = plan.checks.find(({ level }) => level === 'block')
    if (block) throw new AppError('run-blocked', inEnglish(block.says))
    if (plan.hash !== hash) throw new AppError('run-plan-changed', 'Something has changed. Review the schedule again.')
    if (!replaces && scheduler.all().length >= maxSchedules)
      throw new AppError('limit-reached', `At most ${maxSchedules} schedules can be stored.`, {
        reason: { key: 'schedule-limit', params: { max: maxSchedules } },
      })
    if (replaces && replaces.user !== setUp?.plan.token && replaces.recurring.grants.length > 0)
      await assertIdle(actor, replaces.id)
    const { results, ...identity } = await setUpToken(actor, action, prepared)
    const now = unixSeconds(clock)
    const settings = {
      definition: { action, recurrence },
      owner: actor.user,
      savedAt: now,
      savedKey: key,
      confirmedGuests,
      grants: setUp?.grants ?? [],
      ungrantedPaths: setUp?.ungrantedPaths ?? [],
    }
    const confirmed = placeholderPlan(actor.user, titleOf(action, actor), key)
    const start = (recurring: Recurring) => ({ ...identity, confirmed, ...waitingAfter(recurring, now, now) })
    if (replaces) await edit(actor, replaces.id, ({ recurring }) => start({ ...recurring, ...settings }))
    else {
      const recurring = { ...settings, series: shortIdOf(key), paused: null, calculatedAt: now, results: [] }
      const fixed = { cluster: actor.cluster.record.id, address: actor.address, createdAt: now, key: `schedule:${key}` }
      const { runbook, input } = confirmed.record
      await scheduler.add({ ...fixed, runbook, input, mustMatch: false, follows: null, ...start(recurring) }, () =>
        Promise.resolve(),
      )
    }
    const id =
      visibleTo(actor).find(({ recurring }) => recurring.savedKey === key && recurring.owner === actor.user)?.id ?? 0
    await audit('schedule-saved', actor, { id, definition: settings.definition }, results)
    if (replaces && replaces.user !== identity.user) {
      await handOverCleanUps(replaces, identity)
      // Another action's token lacks the permissions.
      if (replaces.recurring.definition.action.kind === action.kind) {
        // A run needs the token's permissions to have been read.
        await checkAccess(find(actor, id), actor.cluster)
        await deps.runs.handOver(replaces, identity)
      }
      await dropToken(actor, replaces)
    }
    if (!replaces?.recurring.paused?.by) await resumeIfAllowed(actor, id)
    return rowOf(actor, id)
  }

  return {
    async list(viewer) {
      await monitor.check()
      return visibleTo(viewer).map((schedule) => toScheduleRow(schedule, viewer, unixSeconds(clock)))
    },
    plan: async (actor, request) => (await planSchedule(actor, requestOf(actor, request), deps)).plan,
    save: (actor, request) => saves.add(() => save(actor, request)),
    async setPaused(actor, id, isPaused) {
      if (isPaused) {
        const paused = { at: unixSeconds(clock), by: actor.user, reason: null }
        await edit(actor, id, ({ recurring }) => ({ recurring: { ...recurring, paused } }))
      } else if (findEditable(actor, id).recurring.paused) {
        const [missing] = permissionChecks(actor, find(actor, id).recurring.definition.action)
        // The owner's permissions are checked by asking PVE, which also gives the reason if they are missing.
        if (missing && find(actor, id).recurring.owner !== actor.user)
          throw new AppError('forbidden', inEnglish(missing.says))
        await resumeIfAllowed(actor, id)
      }
      const row = rowOf(actor, id)
      await audit(row.paused ? 'schedule-paused' : 'schedule-resumed', actor, row)
      return row
    },
    async remove(actor, id) {
      await assertIdle(actor, id)
      const schedule = find(actor, id)
      if (!(await scheduler.remove(schedule))) throw new AppError('run-busy', 'The schedule has just started a change.')
      await audit('schedule-removed', actor, { id, definition: schedule.recurring.definition })
      return (await dropToken(actor, schedule)) ? null : schedule.user
    },
  }
}

/** A recurring schedule has no plan until it fires. This one names its next run, and each run that it could not start. */
export const placeholderPlan = (by: string, title: TranslatableMessage, key: string): ConfirmedPlan => ({
  by,
  hash: '',
  plan: {
    title,
    subject: { kind: 'bulk', id: `schedule-${shortIdOf(key)}` },
    checks: [],
    impact: { downtime: 'none', data: 'none', says: null },
  },
  record: {
    runbook: batchRunbookId,
    input: { runs: [], perNode: 1 },
    facts: null,
    readingsVersion: 1,
    elsewhere: {},
    viaSsh: [],
    steps: [],
  },
  children: null,
  accepted: [],
})

/** Finds the recurring schedules that a user may see or edit. */
function createScheduleFinder(scheduler: Scheduler) {
  const visibleTo = (viewer: Viewer) =>
    scheduler
      .all()
      .filter(isRecurring)
      .filter((schedule) => maySee(viewer, schedule))

  function find(viewer: Viewer, id: number): RecurringSchedule {
    const schedule = visibleTo(viewer).find((other) => other.id === id)
    if (!schedule) throw new AppError('not-found', `There is no schedule ${id}.`, { reason: { key: 'schedule-gone' } })
    return schedule
  }

  function findEditable(actor: Actor, id: number): RecurringSchedule {
    const schedule = find(actor, id)
    if (mayEdit(actor, schedule)) return schedule
    throw new AppError('forbidden', 'Only root@pam can edit or resume a schedule that uses SSH access.', {
      reason: { key: 'schedule-root-only' },
    })
  }

  return { visibleTo, find, findEditable }
}
