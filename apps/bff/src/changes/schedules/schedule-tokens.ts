import type { RunActor } from '@steward/runbooks'
import { isRecurring, type Recurring, type RecurringSchedule } from '../../data/store/tables/schedules.ts'
import { AppError } from '../../runtime/app-error.ts'
import { runAccountSteps, unlessTokenIsGone, type AccountStep } from '../../clusters/connections/reader-account.ts'
import { removeGrants, removeTokenStep, splitTokenId } from '../../tokens/limited-token.ts'
import { toRunActor, type Actor } from '../../users/access/actor.ts'
import type { ActorTokens } from '../runs/actor-tokens.ts'
import type { Scheduler } from '../runs/schedule/scheduler.ts'
import type { PlanDeps, PreparedSchedule } from './plan.ts'
import type { ScheduleRequest } from './token.ts'

type Deps = Pick<PlanDeps, 'testToken'> & { scheduler: Scheduler; tokens: ActorTokens }
type ScheduleToken = Pick<RecurringSchedule, 'user' | 'actor'> & { recurring: Pick<Recurring, 'grants'> }

/** Creates and removes the tokens of recurring schedules, in PVE and in the store. */
export function createScheduleTokens({ scheduler, tokens, testToken }: Deps) {
  /** Returns whether the token is gone in PVE too. */
  async function removeToken({ cluster, auth }: Actor, { user, actor, recurring }: ScheduleToken) {
    if (actor.kind === 'token' && actor.scope === 'restore-test') return true
    await tokens.remove({ cluster: cluster.record.id, user })
    const api = cluster.api(auth)
    await removeGrants(api, user, recurring.grants)
    const removal = api.call('tokenDelete', splitTokenId(user)).catch(unlessTokenIsGone)
    return removal.then(
      () => true,
      () => false,
    )
  }

  async function createToken(actor: Actor, { replaces }: ScheduleRequest, { setUp, sshNodes }: PreparedSchedule) {
    const owner = actor.user
    if (!setUp)
      return {
        user: await testToken.idOf(),
        actor: { kind: 'token', scope: 'restore-test', owner } satisfies RunActor,
        results: [],
      }
    const user = setUp.plan.token
    const runActor = toRunActor({
      kind: 'token',
      scope: 'all',
      owner,
      ...(sshNodes && { sshNodes }),
    })
    const { results, token } = await runAccountSteps(setUp.steps, actor.cluster.api(actor.auth))
    const failed = results.find(({ outcome }) => outcome === 'failed')
    if (failed) {
      if (user !== replaces?.user) await removeToken(actor, { user, actor: runActor, recurring: setUp })
      const words = `${failed.call.command}: ${failed.message}`
      throw new AppError('pve-refused', `The token could not be created. ${words}`, {
        reason: { key: 'schedule-token', params: { words } },
      })
    }
    if (token !== null) await tokens.save({ cluster: actor.cluster.record.id, user, token })
    return { user, actor: runActor, results }
  }

  /** The clean-ups after a schedule's runs would otherwise lose their token. */
  async function handOverCleanUps({ cluster, user }: RecurringSchedule, to: Pick<RecurringSchedule, 'user' | 'actor'>) {
    const cleanUps = scheduler
      .all()
      .filter((schedule) => schedule.follows !== null && schedule.cluster === cluster && schedule.user === user)
    for (const cleanUp of cleanUps) await scheduler.edit(cleanUp, to, () => Promise.resolve())
  }

  const tokenRemovalSteps = (cluster: string): AccountStep[] =>
    scheduler
      .all()
      .filter(isRecurring)
      .filter(
        (schedule) => schedule.cluster === cluster && schedule.recurring.definition.action.kind !== 'restore-test',
      )
      .map(({ user, recurring }) => removeTokenStep(user, recurring.grants))

  return { createToken, removeToken, handOverCleanUps, tokenRemovalSteps }
}
