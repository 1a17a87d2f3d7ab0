import type { Permission } from '@steward/runbooks'
import { hasPrivilege, seesAllGuests, type Actor } from '../../users/access/actor.ts'
import { readRoles } from '../../pve/permissions/grants.ts'
import { privilegesOfRole } from '../../tokens/kinds.ts'
import { planToken, type PlannedToken } from '../../tokens/own-tokens.ts'
import type { Grant } from '../../tokens/steps.ts'

/** The last two are not propagated: on a node, they would open its shell and its settings. */
function grantsFor({ clusterView }: Actor): Grant[] {
  const { quorum, storages } = clusterView.poller.clusterState()
  const hasCeph = [...storages.values()].some(({ kind }) => kind === 'rbd' || kind === 'cephfs')
  const hasHa =
    quorum.state !== 'single-node' || clusterView.poller.readings().ha?.some(({ type }) => type === 'service')
  return [
    { path: '/', role: 'StewardShutdown', propagate: true },
    ...(hasHa ? [{ path: '/', role: 'StewardShutdownHa', propagate: false }] : []),
    ...(hasCeph ? [{ path: '/', role: 'StewardCephFlags', propagate: false }] : []),
  ]
}

const subtrees = { Datastore: '/storage', Sys: '/nodes', VM: '/vms' }

/** The privileges of a token with these grants, with those below `/` where it uses them. */
const privilegesOf = (grants: readonly Grant[]): Permission[] =>
  grants.flatMap(({ role, propagate }) =>
    (privilegesOfRole(role) ?? []).flatMap((privilege) => [
      { path: '/', privilege },
      ...Object.entries(subtrees).flatMap(([prefix, path]) =>
        propagate && privilege.startsWith(`${prefix}.`) ? { path, privilege } : [],
      ),
    ]),
  )

/** Choosing the UPS amounts to shutting everything down, so it requires the same privileges. */
export function missingPrivileges(actor: Actor, grants: readonly Grant[]): Permission[] {
  const { nodes, guests } = actor.clusterView.poller.clusterState()
  // A permission on a single node or guest can take away what `/` grants.
  const needs = [
    ...privilegesOf(grants),
    ...[...nodes.keys()].map((node) => ({ path: `/nodes/${node}`, privilege: 'Sys.PowerMgmt' })),
    ...[...guests.keys()].flatMap((vmid) =>
      ['VM.PowerMgmt', 'VM.Config.Options'].map((privilege) => ({ path: `/vms/${vmid}`, privilege })),
    ),
  ]
  if (!seesAllGuests(actor)) return [{ path: '/vms', privilege: 'VM.Audit' }]
  return needs.filter((need) => !hasPrivilege(actor, need)).slice(0, 10)
}

export type ShutdownToken = PlannedToken & { grants: Grant[]; missing: Permission[] }

/** The token belongs to the user, and loses any privilege that the user loses. `suffix` makes its name unique. */
export async function planShutdownToken(actor: Actor, suffix: string): Promise<ShutdownToken> {
  const existing = await readRoles(actor.cluster.api(actor.auth))
  const grants = grantsFor(actor)
  const token = `${actor.user}!steward-ups-${suffix}`
  const planned = planToken({ kind: 'ups', token, comment: 'Steward: automatic shutdown on battery', grants }, existing)
  const toCreate = [
    { path: '/', privilege: 'Permissions.Modify' },
    ...(grants.every(({ role }) => existing.has(role)) ? [] : [{ path: '/access', privilege: 'Sys.Modify' }]),
  ]
  const missing = [...missingPrivileges(actor, grants), ...toCreate.filter((need) => !hasPrivilege(actor, need))]
  return { ...planned, grants, missing }
}
