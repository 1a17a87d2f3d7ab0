import type { TokenPlan } from '@steward/contracts'
import type { Permission } from '@steward/runbooks'
import type { AccountStep } from '../../clusters/connections/reader-account.ts'
import { hasPrivilege, seesAllGuests, type Actor } from '../../users/access/actor.ts'
import {
  createRoleSteps,
  createTokenStep,
  editedRole,
  grantStep,
  permissionsOf,
  type Grant,
  type TokenSpec,
} from '../../tokens/limited-token.ts'
import { readRoles } from '../../pve/permissions/grants.ts'

const roles: Readonly<Record<string, readonly string[]>> = {
  // `VM.Config.Options` keeps a stopped guest from starting at the next boot.
  StewardShutdown: ['Datastore.Audit', 'Sys.Audit', 'Sys.PowerMgmt', 'VM.Audit', 'VM.Config.Options', 'VM.PowerMgmt'],
  StewardShutdownHa: ['Sys.Console'],
  StewardCephFlags: ['Sys.Modify'],
}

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
export const privilegesOf = (grants: readonly Grant[]): Permission[] =>
  grants.flatMap(({ role, propagate }) =>
    (roles[role] ?? []).flatMap((privilege) => [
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

export type ShutdownToken = {
  plan: TokenPlan
  steps: AccountStep[]
  grants: Grant[]
  missing: Permission[]
  editedRole: string | null
}

/** The token belongs to the user, and loses any privilege that the user loses. `suffix` makes its name unique. */
export async function planShutdownToken(actor: Actor, suffix: string): Promise<ShutdownToken> {
  const existing = await readRoles(actor.cluster.api(actor.auth))
  const grants = grantsFor(actor)
  const spec: TokenSpec = {
    token: `${actor.user}!steward-ups-${suffix}`,
    comment: 'Steward: automatic shutdown on battery',
    roles: Object.fromEntries(grants.map(({ role }) => [role, roles[role] ?? []])),
    grants,
  }
  const roleSteps = createRoleSteps(spec, existing)
  const steps = [createTokenStep(spec), ...roleSteps, ...grants.map((grant) => grantStep(grant, spec.token))]
  const toCreate = [
    { path: '/', privilege: 'Permissions.Modify' },
    ...(roleSteps.length > 0 ? [{ path: '/access', privilege: 'Sys.Modify' }] : []),
  ]
  return {
    steps,
    grants,
    missing: [...missingPrivileges(actor, grants), ...toCreate.filter((need) => !hasPrivilege(actor, need))],
    editedRole: editedRole(spec, existing),
    plan: {
      token: spec.token,
      permissions: permissionsOf(spec, existing),
      calls: steps.map(({ planned }) => planned),
      adminCommands: [],
    },
  }
}
