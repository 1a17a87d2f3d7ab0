import { scheduleLimits, type StartWindow } from '@steward/contracts'
import type { TicketAuth } from '@steward/pve-client'
import { batchRunbookId, findRunbook, readingsVersionOf, serverTraitsOf } from '@steward/runbooks'
import type { ConfirmedPlan, Schedule } from '../../../data/store/tables/schedules.ts'
import { unixSeconds, type Clock } from '../../../runtime/clock.ts'
import type { Sessions } from '../../../users/sessions/sessions.ts'
import { toRunActor, type Actor } from '../../../users/access/actor.ts'
import type { ActorTokens } from '../actor-tokens.ts'
import { canStart } from '../batch/plan-batch.ts'
import type { Decision } from '../decisions.ts'
import type { RootTickets } from '../execute/root-tickets.ts'
import { recordFromPlan } from '../plan/from-plan.ts'
import type { PreparedPlan } from '../plan/plans.ts'
import { waitingForTime } from './next-run.ts'
import type { NewSchedule, Scheduler } from './scheduler.ts'
import type { ScheduleEdit } from './start-check.ts'

type Options = { key: string; window: StartWindow; follows: number | null; root?: TicketAuth | undefined }

/** One-time schedules as a user sees them: created from a confirmed plan, and controlled through their run's id. */
export type ScheduledChanges = {
  /** Returns the id of the future run. */
  create(actor: Actor, made: PreparedPlan, options: Options): Promise<number>
  /** Returns false if the schedule has fired or changed meanwhile. The caller has checked that the decision is allowed. */
  decide(actor: Actor, schedule: Schedule, decision: Decision): Promise<boolean>
}

type Deps = {
  clock: Clock
  scheduler: Scheduler
  sessions: Pick<Sessions, 'keepFor'>
  tokens: Pick<ActorTokens, 'keep'>
  roots: Pick<RootTickets, 'put'>
}

/** A run may still be active this long after its window has closed. */
const afterWindowSec = 12 * 3600

export function createScheduledChanges({ clock, scheduler, sessions, tokens, roots }: Deps): ScheduledChanges {
  /** Keeps the actor's token, or the user's sign-in, until the run has ended. */
  function keepCredentials(actor: Actor, run: number, { cluster, window, follows, confirmed, recurring }: NewSchedule) {
    // A recurring schedule has its own token.
    if (recurring) return Promise.resolve()
    if (actor.kind === 'token') return tokens.keep(actor)
    const users = Object.entries({ ...confirmed.record.elsewhere, [cluster]: actor.user })
    const until = (window.until ?? window.from) + (follows === null ? afterWindowSec : scheduleLimits.farthestSec)
    const accounts = users.map(([id, user]) => ({ cluster: id, user }))
    return sessions.keepFor(run, accounts, until * 1000)
  }

  function editFor(actor: Actor, { status, confirmed }: Schedule, decision: Decision): ScheduleEdit {
    if (decision === 'take-over') return { user: actor.user, actor: toRunActor(actor) }
    if (decision !== 'start-now') return { status: waitingForTime }
    // The user accepts only the problem that they were shown. Any other one stops the schedule again.
    const accepted = status.kind === 'stopped' ? [...confirmed.accepted, status.problem] : confirmed.accepted
    const window = { from: unixSeconds(clock), until: null }
    return { status: waitingForTime, window, confirmed: { ...confirmed, accepted } }
  }

  return {
    create(actor, made, { key, window, follows, root }) {
      const schedule: NewSchedule = {
        cluster: actor.cluster.record.id,
        runbook: made.plan.runbook,
        input: made.input,
        recurring: null,
        window,
        // No user confirms the plan of a clean-up; the run that it follows has announced it.
        mustMatch: follows === null && !adaptsToState(made),
        user: actor.user,
        actor: toRunActor(actor),
        address: actor.address,
        createdAt: unixSeconds(clock),
        follows,
        key,
        confirmed: {
          by: actor.user,
          hash: made.plan.hash,
          ...recordFromPlan(made),
          children: childrenOf(made),
          accepted: [],
        },
      }
      return scheduler.add(schedule, async (run) => {
        await keepCredentials(actor, run, schedule)
        if (root) roots.put(run, actor.user, root, window.from)
      })
    },
    async decide(actor, schedule, decision) {
      if (decision === 'cancel' || decision === 'give-up') {
        const problem = schedule.status.kind === 'stopped' ? schedule.status.problem : null
        return scheduler.skip(schedule, { state: decision === 'cancel' ? 'cancelled' : 'given-up', problem })
      }
      const edit = editFor(actor, schedule, decision)
      return scheduler.edit(schedule, edit, () => keepCredentials(actor, schedule.run, { ...schedule, ...edit }))
    },
  }
}

const adaptsToState = (made: PreparedPlan): boolean =>
  (made.children ?? [made]).every(({ plan }) => serverTraitsOf(plan.runbook).adaptsToState)

function childrenOf({ plan, children = [] }: PreparedPlan): ConfirmedPlan['children'] {
  if (plan.runbook !== batchRunbookId) return null
  return children.filter(canStart).map(({ plan: { runbook }, input, readings }) => ({
    runbook,
    input,
    facts: readings,
    readingsVersion: readingsVersionOf(findRunbook(runbook)),
  }))
}
