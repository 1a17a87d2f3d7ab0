import assert from 'node:assert/strict'
import type { ScheduleAction } from '@steward/contracts'
import type { RunActor } from '@steward/runbooks'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import { toRunActor, type Actor } from '../../users/access/actor.ts'
import type { ActorTokens } from '../runs/actor-tokens.ts'
import type { Scheduler } from '../runs/schedule/scheduler.ts'
import { kindOf, type ActionDeps } from './action-kinds.ts'
import type { PreparedSchedule } from './plan.ts'
import { assertCreated, createToken, removeToken } from '../../tokens/own-tokens.ts'

type Deps = ActionDeps & { scheduler: Scheduler; tokens: ActorTokens }

/** Creates and removes the tokens of recurring schedules, in PVE and in the store. */
export function createScheduleTokens(deps: Deps) {
  const { scheduler, tokens } = deps

  /** Returns whether the token is gone in PVE too. */
  async function dropToken({ cluster, auth }: Actor, { user, recurring }: RecurringSchedule) {
    if (kindOf(recurring.definition.action).sharedToken) return true
    await tokens.remove({ cluster: cluster.record.id, user })
    return (await removeToken({ kind: 'schedule', token: user }, cluster.api(auth))).isGone
  }

  async function setUpToken(actor: Actor, action: ScheduleAction, { setUp, sshNodes }: PreparedSchedule) {
    const owner = actor.user
    const shared = kindOf(action).sharedToken
    if (shared)
      return {
        user: await shared.idOf(deps),
        actor: { kind: 'token', scope: shared.scope, owner } satisfies RunActor,
        results: [],
      }
    assert(setUp, 'A schedule that is not blocked has a token')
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
