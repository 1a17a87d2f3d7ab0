import { createHash } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import type { ScheduleDefinition } from '@steward/contracts'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import { readRoles } from '../../pve/permissions/grants.ts'
import { hasPrivilege, type Actor } from '../../users/access/actor.ts'
import type { AccessCheck } from './access.ts'
import { kindOf } from './action-kinds.ts'
import { areRolesBefore9 } from './permissions.ts'
import { planToken, type PlannedToken } from '../../tokens/own-tokens.ts'
import type { Grant } from '../../tokens/steps.ts'

export type ScheduleRequest = ScheduleDefinition & {
  key: string
  replaces: RecurringSchedule | null
}

export type TokenSetUp = PlannedToken & { grants: readonly Grant[]; ungrantedPaths: readonly string[] }

export const commentFor = ({ kind }: ScheduleDefinition['action']): string => `Steward schedule: ${kind}`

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
export async function planScheduleToken(
  actor: Actor,
  { action, key, replaces, confirmedGuests }: ScheduleRequest & { confirmedGuests: readonly number[] },
  checkAccess: AccessCheck,
): Promise<TokenSetUp> {
  const { cluster, user, clusterView } = actor
  const existing = await readRoles(cluster.api(actor.auth))
  const storages = [...clusterView.poller.clusterState().storages.values()]
  const hasCeph = storages.some(({ kind }) => kind === 'rbd' || kind === 'cephfs')
  const forBackups = storages.flatMap(({ storage, content }) => (content.includes('backup') ? storage : []))
  const kind = kindOf(action)
  const grants = kind.grants(action, {
    confirmedGuests,
    hasCeph,
    mayGrantOnStorages: mayGrant(actor, '/storage'),
    backupStorages: [...new Set(forBackups)]
      .filter((storage) => hasPrivilege(actor, { path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' }))
      .toSorted(),
    isBefore9: areRolesBefore9(existing),
  })
  const isSame = replaces?.recurring.owner === user && isDeepStrictEqual(replaces.recurring.grants, grants)
  // Saving again confirms a guest that has taken over a listed VMID, and PVE has dropped the token's permission for it.
  const access = isSame
    ? await checkAccess({ ...replaces, recurring: { ...replaces.recurring, savedAt: Infinity } }, cluster)
    : null
  const isWorking = access !== null && 'actor' in access && !kind.alwaysGrants
  const isKept = isSame && access !== null && !('lost' in access && access.lost.key === 'schedule.token-refused')
  const token = isKept ? replaces.user : `${user}!steward-schedule-${shortIdOf(key)}`
  const mayCreateRoles = hasPrivilege(actor, { path: '/access', privilege: 'Sys.Modify' })
  const planned = planToken({ kind: 'schedule', token, comment: commentFor(action), grants }, existing, {
    isKept,
    maySend: ({ purpose, parameters: { path = '', roles = '' } }) =>
      purpose === 'grant-path'
        ? (mayCreateRoles || existing.has(roles)) && mayGrant(actor, path)
        : purpose === 'create-token' || mayCreateRoles,
  })
  return {
    ...planned,
    ...(isWorking && { steps: [], plan: { ...planned.plan, calls: [], adminCommands: [] } }),
    grants,
    ungrantedPaths: mayGrant(actor, '/storage') ? [] : ['/storage'],
  }
}
