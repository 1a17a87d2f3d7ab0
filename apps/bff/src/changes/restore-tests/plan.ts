import type { RunCheck } from '@steward/contracts'
import {
  makePlan,
  planMissingPermission,
  say,
  type BuiltPlan,
  type ExternalClient,
  type Json,
  type Runbook,
} from '@steward/runbooks'
import type { Clock } from '../../runtime/clock.ts'
import { hasPrivilegeAt } from '../../users/access/visibility.ts'
import { hasPrivilege, type Actor } from '../runs/actor.ts'
import { toEngineError } from '../runs/execute/errors.ts'
import { userConnection } from '../runs/execute/target-connections.ts'
import { createPveReader } from '../runs/reader/pve-reader.ts'
import type { RestoreTestToken } from './token.ts'

type Request = { actor: Actor; book: Runbook; input: Json; overrides: readonly string[] }
type Deps = { clock: Clock; outside: ExternalClient; testActorFor: RestoreTestToken['actorFor'] }

/** The web app offers to create the token where a plan has this check. */
export const missingTokenCheck: RunCheck = {
  id: 'restore-test-token',
  level: 'block',
  says: say('restore-test.no-token'),
}
export const noReadingTokenCheck: RunCheck = {
  id: 'reading-token',
  level: 'block',
  says: say('schedule.no-reading-token'),
}

/** Plans a restore test with its own token. The token reads nothing for a user who may not back up the guest. */
export async function planRestoreTest(
  { actor, book, input, overrides }: Request,
  { clock, outside, testActorFor }: Deps,
): Promise<{ made: BuiltPlan; runner: Actor | null }> {
  const { cluster } = actor
  const vmid = String(Object(input).vmid)
  const need = { path: `/vms/${vmid}`, privilege: 'VM.Backup' }
  const row = actor.clusterView.view.rows('guests').find(({ id }) => id === vmid)
  const blocked = (...checks: RunCheck[]) => {
    const made = planMissingPermission(book, input, { guest: null, need })
    const title = say('restore-test.title', { name: row?.name ?? vmid, vmid })
    return { made: { ...made, title, checks, needs: [need] }, runner: null }
  }
  if (!hasPrivilege(actor, need)) return blocked()
  if (!cluster.sharedPoller()) return blocked(noReadingTokenCheck)
  const runner = await testActorFor(actor).catch((error: unknown) => Promise.reject(toEngineError(error)))
  if (!runner) return blocked(missingTokenCheck)
  const connection = userConnection(cluster, runner.user, () => cluster.api(runner.auth))
  const reader = createPveReader({ ...connection, clusterView: () => runner.clusterView, clock, outside })
  const permissions = actor.ownerPermissions ?? cluster.userAccess.get(actor.user)?.permissions ?? {}
  const may = (path: string, privilege: string) => hasPrivilegeAt(permissions, path, privilege)
  return { made: await makePlan(book, input, { ...reader, may }, { overrides }), runner }
}
