import type { GuestSelector, ScheduleAction } from '@steward/contracts'
import { execPrivilege, type Permission } from '@steward/runbooks'
import type { Grant, TokenSpec } from '../../tokens/limited-token.ts'
import { isGuestUpdateAction, type GuestUpdateAction } from './guest-updates.ts'

const roles = {
  StewardPower: ['VM.Audit', 'VM.PowerMgmt'],
  StewardSnapshot: ['VM.Audit', 'VM.Snapshot'],
  StewardNodeUpdate: ['Sys.Audit', 'Sys.Modify', 'Sys.PowerMgmt'],
  StewardNodeUpdateGuest: ['VM.Audit', 'VM.Migrate', 'VM.PowerMgmt'],
  StewardCephFlags: ['Sys.Modify'],
  StewardUpdateBackup: ['Datastore.AllocateSpace', 'Datastore.Audit'],
} as const

const updatePrivileges = ['VM.PowerMgmt', 'VM.Snapshot', 'VM.Backup']

/** PVE 8 has another privilege for the agent, and an upgrade to 9 drops it, so its roles have names of their own. */
function guestUpdateRole(kind: GuestUpdateAction['kind'], isBefore9: boolean): [string, readonly string[]] {
  const exec = isBefore9 ? execPrivilege.or : execPrivilege.privilege
  const suffix = isBefore9 ? '8' : ''
  return kind !== 'guest-update-check'
    ? [`StewardGuestUpdate${suffix}`, ['VM.Audit', exec, ...updatePrivileges]]
    : [`StewardGuestUpdateCheck${suffix}`, ['VM.Audit', exec]]
}

/** PVE has no permissions for tags, so a tag needs the permission on all guests. */
const pathsOf = (selector: GuestSelector): string[] =>
  'vmids' in selector
    ? selector.vmids.map((vmid) => `/vms/${vmid}`)
    : ['pool' in selector ? `/pool/${selector.pool}` : '/vms']

const guestPrivileges = {
  start: 'VM.PowerMgmt',
  shutdown: 'VM.PowerMgmt',
  reboot: 'VM.PowerMgmt',
  snapshot: 'VM.Snapshot',
  'restore-test': 'VM.Backup',
}

/** The permissions that a user needs to do by hand what a schedule does. */
export function permissionsFor(action: ScheduleAction): Permission[] {
  if (action.kind === 'node-updates')
    return action.nodes.flatMap((node) =>
      roles.StewardNodeUpdate.map((privilege) => ({ path: `/nodes/${node}`, privilege })),
    )
  if (isGuestUpdateAction(action))
    return pathsOf(action.guests).flatMap((path) => [
      { path, ...execPrivilege },
      ...['VM.Audit', ...(action.kind !== 'guest-update-check' ? updatePrivileges : [])].map((privilege) => ({
        path,
        privilege,
      })),
    ])
  return pathsOf(action.guests).flatMap((path) =>
    [guestPrivileges[action.kind], 'VM.Audit'].map((privilege) => ({ path, privilege })),
  )
}

type Circumstances = {
  confirmedGuests: readonly number[]
  hasCeph: boolean
  /** Without this, snapshots are taken without a check of the free space, and reboots without one of ISO images. */
  mayGrantOnStorages: boolean
  /** Those to which the user may back up. */
  backupStorages: readonly string[]
  isBefore9: boolean
}

/** The roles and grants of a schedule's own token. Restore tests have none: they share the token of all tests. */
export function tokenPermissionsFor(
  action: ScheduleAction,
  { confirmedGuests, hasCeph, mayGrantOnStorages, backupStorages, isBefore9 }: Circumstances,
): Pick<TokenSpec, 'roles' | 'grants'> {
  // A user who has a privilege only through a pool may not grant it with propagation.
  const grant = (path: string, role: string): Grant => ({ path, role, propagate: path === '/vms' })
  const auditor = (path: string): Grant => ({ path, role: 'PVEAuditor', propagate: true })
  if (isGuestUpdateAction(action)) {
    const [role, privileges] = guestUpdateRole(action.kind, isBefore9)
    const installs = action.kind !== 'guest-update-check'
    const storages = installs ? backupStorages : []
    return {
      roles: { [role]: privileges, ...(storages.length > 0 && { StewardUpdateBackup: roles.StewardUpdateBackup }) },
      grants: [
        ...pathsOf(action.guests).map((path) => grant(path, role)),
        ...(installs && mayGrantOnStorages ? [auditor('/storage')] : []),
        ...storages.map((storage) => grant(`/storage/${storage}`, 'StewardUpdateBackup')),
      ],
    }
  }
  const grants =
    action.kind === 'node-updates'
      ? [
          auditor('/'),
          // Ceph's `noout` flag is set during a reboot.
          ...(hasCeph ? [grant('/', 'StewardCephFlags')] : []),
          ...action.nodes.map((node) => grant(`/nodes/${node}`, 'StewardNodeUpdate')),
          ...confirmedGuests.map((vmid) => grant(`/vms/${vmid}`, 'StewardNodeUpdateGuest')),
        ]
      : [
          ...pathsOf(action.guests).map((path) =>
            grant(path, action.kind === 'snapshot' ? 'StewardSnapshot' : 'StewardPower'),
          ),
          ...(['snapshot', 'reboot'].includes(action.kind) && mayGrantOnStorages ? [auditor('/storage')] : []),
        ]
  return { roles: rolesOfGrants(grants), grants }
}

/** Those of the granted roles that are Steward's own. */
export function rolesOfGrants(grants: readonly Grant[]): TokenSpec['roles'] {
  const forUpdates = [false, true].flatMap((isBefore9) => [
    guestUpdateRole('guest-updates', isBefore9),
    guestUpdateRole('guest-update-check', isBefore9),
  ])
  const all = [...Object.entries(roles), ...forUpdates]
  return Object.fromEntries(all.filter(([name]) => grants.some(({ role }) => role === name)))
}

/** A node may come back from its reinstallation with another release. */
export function grantForRelease(grant: Grant, isBefore9: boolean): Grant {
  const kind = (['guest-updates', 'guest-update-check'] as const).find(
    (other) => guestUpdateRole(other, !isBefore9)[0] === grant.role,
  )
  return kind ? { ...grant, role: guestUpdateRole(kind, isBefore9)[0] } : grant
}

export const areRolesBefore9 = (existing: ReadonlyMap<string, ReadonlySet<string>>): boolean =>
  existing.get('Administrator')?.has('VM.Monitor') === true
