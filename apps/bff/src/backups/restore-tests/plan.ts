import { propertiesOf, type RunCheck } from '@steward/contracts'
import {
  makePlan,
  permissionsForPlan,
  planMissingPermission,
  say,
  type BuiltPlan,
  type ExternalClient,
  type Json,
  type Permission,
  type Runbook,
  block,
} from '@steward/runbooks'
import type { Clock } from '../../runtime/clock.ts'
import { hasPrivilegeAt } from '../../pve/permissions/visibility.ts'
import { hasPrivilege, ownerOf, type Actor } from '../../users/access/actor.ts'
import { toEngineError } from '../../changes/runs/execute/errors.ts'
import { userConnection } from '../../changes/runs/execute/target-connections.ts'
import { createPveReader } from '../../changes/runs/reader/pve-reader.ts'
import { requesterHas } from './requester.ts'
import type { RestoreTestToken } from './token.ts'

type Request = { actor: Actor; book: Runbook; input: Json; overrides: readonly string[] }
type Deps = { clock: Clock; outside: ExternalClient; testActorFor: RestoreTestToken['actorFor'] }

/** The web app offers to create the token where a plan has this check. */
export const missingTokenCheck: RunCheck = block('restore-test-token', say('restore-test.no-token'))
const noReadingTokenCheck: RunCheck = block('reading-token', say('schedule.no-reading-token'))

/** Plans a restore test with its own token. The token reads nothing for a user who may not back up the guest. */
export async function planRestoreTest(
  { actor, book, input, overrides }: Request,
  { clock, outside, testActorFor }: Deps,
): Promise<{ made: BuiltPlan; runner: Actor | null }> {
  const { cluster } = actor
  const vmid = String(propertiesOf(input).vmid)
  const need = { path: `/vms/${vmid}`, privilege: 'VM.Backup' }
  const row = actor.clusterView.view.rows('guests').find(({ id }) => id === vmid)
  const blocked = (...checks: RunCheck[]) => {
    const made = planMissingPermission(book, input, { guest: null, need })
    const title = say('restore-test.title', { name: row?.name ?? vmid, vmid })
    return { made: { ...made, title, checks, needs: [need] }, runner: null }
  }
  if (!hasPrivilege(actor, need)) return blocked()
  if (!cluster.sharedPoller()) return blocked(noReadingTokenCheck)
  if (!(await requesterHas(actor, need))) return blocked(deniedCheck(actor, need))
  const runner = await testActorFor(actor).catch((error: unknown) => Promise.reject(toEngineError(error)))
  if (!runner) return blocked(missingTokenCheck)
  const connection = userConnection(cluster, runner.user, () => cluster.api(runner.auth))
  const reader = createPveReader({ ...connection, clusterView: () => runner.clusterView, clock, outside })
  const permissions = actor.ownerPermissions ?? cluster.userAccess.get(actor.user)?.permissions ?? {}
  const denied = new Set<string>()
  const may = (path: string, privilege: string) => !denied.has(path) && hasPrivilegeAt(permissions, path, privilege)
  // A storage that turns out to be denied is avoided in the next plan, if there is another.
  for (;;) {
    const made = await makePlan(book, input, { ...reader, may }, { overrides })
    const needs = made.readings === null ? [] : permissionsForPlan(book, input, made.readings)
    const assumed = needs.filter(
      ({ path, privilege }) => path !== need.path && hasPrivilegeAt(permissions, path, privilege),
    )
    const held = await Promise.all(assumed.map((permission) => requesterHas(actor, permission)))
    const lacking = assumed[held.indexOf(false)]
    if (!lacking) return { made, runner }
    if (denied.has(lacking.path)) return blocked(deniedCheck(actor, lacking))
    denied.add(lacking.path)
  }
}

const deniedCheck = (actor: Actor, { path, privilege }: Permission): RunCheck =>
  block('permission', say('schedule.permission-lost', { user: ownerOf({ user: actor.user, actor }), path, privilege }))
