import { createHash } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import type { ScheduleDefinition, TokenPlan } from '@steward/contracts'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import type { AccountStep } from '../../clusters/connections/reader-account.ts'
import { readRoles } from '../../pve/permissions/grants.ts'
import {
  createRoleSteps,
  createTokenStep,
  editedRole,
  grantStep,
  permissionsOf,
  type Grant,
  type TokenSpec,
} from '../../tokens/limited-token.ts'
import { hasPrivilege, type Actor } from '../../users/access/actor.ts'
import type { AccessCheck } from './access.ts'
import { areRolesBefore9, tokenPermissionsFor } from './permissions.ts'

export type ScheduleRequest = ScheduleDefinition & {
  key: string
  replaces: RecurringSchedule | null
}

/** `steps` are those that the user may send. */
export type TokenSetUp = {
  plan: TokenPlan
  steps: AccountStep[]
  grants: readonly Grant[]
  ungrantedPaths: readonly string[]
  editedRole: string | null
}

/** The same for planning and saving, so that the plan can show the token's name. */
export const shortIdOf = (key: string): string => createHash('sha256').update(key).digest('hex').slice(0, 6)

const allocationPrivileges = [
  ['/vms/', 'VM.Allocate'],
  ['/pool/', 'Pool.Allocate'],
  ['/storage/', 'Datastore.Allocate'],
] as const

/** pve-access-control: src/PVE/RPCEnvironment.pm, check_perm_modify */
function mayGrant(actor: Actor, path: string): boolean {
  const or = allocationPrivileges.find(([prefix]) => path.startsWith(prefix))?.[1]
  return hasPrivilege(actor, { path, privilege: 'Permissions.Modify', ...(or && { or }) })
}

/**
 * Plans the token of a schedule. It belongs to the user, so PVE itself takes from it whatever the user loses
 * (docs/dev/decisions/0025-schedules-have-their-own-tokens.md).
 */
export async function planToken(
  actor: Actor,
  { action, key, replaces, confirmedGuests }: ScheduleRequest & { confirmedGuests: readonly number[] },
  checkAccess: AccessCheck,
): Promise<TokenSetUp> {
  const { cluster, user, clusterView } = actor
  const existing = await readRoles(cluster.api(actor.auth))
  const storages = [...clusterView.poller.clusterState().storages.values()]
  const hasCeph = storages.some(({ kind }) => kind === 'rbd' || kind === 'cephfs')
  const forBackups = storages.flatMap(({ storage, content }) => (content.includes('backup') ? storage : []))
  const wanted = tokenPermissionsFor(action, {
    confirmedGuests,
    hasCeph,
    mayGrantOnStorages: mayGrant(actor, '/storage'),
    backupStorages: [...new Set(forBackups)]
      .filter((storage) => hasPrivilege(actor, { path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' }))
      .toSorted(),
    isBefore9: areRolesBefore9(existing),
  })
  const isSame = replaces?.recurring.owner === user && isDeepStrictEqual(replaces.recurring.grants, wanted.grants)
  // Saving again confirms a guest that has taken over a listed VMID, and PVE has dropped the token's permission for it.
  const access = isSame
    ? await checkAccess({ ...replaces, recurring: { ...replaces.recurring, savedAt: Infinity } }, cluster)
    : null
  const isWorking = access !== null && 'actor' in access && action.kind !== 'node-updates'
  const isKept = isSame && access !== null && !('lost' in access && access.lost.key === 'schedule.token-refused')
  const spec: TokenSpec = {
    ...wanted,
    token: isKept ? replaces.user : `${user}!steward-schedule-${shortIdOf(key)}`,
    comment: `Steward schedule: ${action.kind}`,
  }
  const mayCreateRoles = hasPrivilege(actor, { path: '/access', privilege: 'Sys.Modify' })
  const steps = isWorking
    ? []
    : [
        ...(isKept ? [] : [{ step: createTokenStep(spec), isAllowed: true }]),
        ...createRoleSteps(spec, existing).map((step) => ({ step, isAllowed: mayCreateRoles })),
        ...spec.grants.map((grant) => ({
          step: grantStep(grant, spec.token),
          isAllowed: (mayCreateRoles || existing.has(grant.role)) && mayGrant(actor, grant.path),
        })),
      ]
  const own = steps.flatMap(({ step, isAllowed }) => (isAllowed ? step : []))
  return {
    steps: own,
    grants: spec.grants,
    ungrantedPaths: mayGrant(actor, '/storage') ? [] : ['/storage'],
    editedRole: editedRole(spec, existing),
    plan: {
      token: spec.token,
      permissions: permissionsOf(spec, existing),
      calls: own.map(({ planned }) => planned),
      adminCommands: steps.flatMap(({ step, isAllowed }) => (isAllowed ? [] : step.planned.command)),
    },
  }
}
