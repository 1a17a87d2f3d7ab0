import type { RunActor } from '@steward/runbooks'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import { toRunActor, type Actor } from '../../users/access/actor.ts'
import type { ActorTokens } from '../runs/actor-tokens.ts'
import type { Scheduler } from '../runs/schedule/scheduler.ts'
import type { PlanDeps, PreparedSchedule } from './plan.ts'
import { assertCreated, createToken, removeToken } from '../../tokens/own-tokens.ts'

type Deps = Pick<PlanDeps, 'testToken'> & { scheduler: Scheduler; tokens: ActorTokens }

/** Creates and removes the tokens of recurring schedules, in PVE and in the store. */
export function createScheduleTokens({ scheduler, tokens, testToken }: Deps) {
  /** Returns whether the token is gone in PVE too. */
  async function dropToken({ cluster, auth }: Actor, { user, actor }: Pick<RecurringSchedule, 'user' | 'actor'>) {
    if (actor.kind === 'token' && actor.scope === 'restore-test') return true
    await tokens.remove({ cluster: cluster.record.id, user })
    return (await removeToken({ kind: 'schedule', token: user }, cluster.api(auth))).isGone
  }

  async function setUpToken(actor: Actor, { setUp, sshNodes }: PreparedSchedule) {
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
    const { token, ...created } = await createToken(setUp, actor.cluster.api(actor.auth))
    assertCreated(created)
    if (token !== null) await tokens.save({ cluster: actor.cluster.record.id, user, token })
    return { user, actor: runActor, results: created.results }
  }

  /** The clean-ups after a schedule's runs would otherwise lose their token. */
  async function handOverCleanUps({ cluster, user }: RecurringSchedule, to: Pick<RecurringSchedule, 'user' | 'actor'>) {
    const cleanUps = scheduler
      .all()
      .filter((schedule) => schedule.follows !== null && schedule.cluster === cluster && schedule.user === user)
    for (const cleanUp of cleanUps) await scheduler.edit(cleanUp, to, () => Promise.resolve())
  }

  return { setUpToken, dropToken, handOverCleanUps }
}
