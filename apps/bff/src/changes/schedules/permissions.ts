import type { GuestSelector, ScheduleAction } from '@steward/contracts'
import type { Permission } from '@steward/runbooks'
import type { Grant, TokenSpec } from '../limited-token.ts'

const roles = {
  StewardPower: ['VM.Audit', 'VM.PowerMgmt'],
  StewardSnapshot: ['VM.Audit', 'VM.Snapshot'],
  StewardNodeUpdate: ['Sys.Audit', 'Sys.Modify', 'Sys.PowerMgmt'],
  StewardNodeUpdateGuest: ['VM.Audit', 'VM.Migrate', 'VM.PowerMgmt'],
  StewardCephFlags: ['Sys.Modify'],
} as const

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
  return pathsOf(action.guests).flatMap((path) =>
    [guestPrivileges[action.kind], 'VM.Audit'].map((privilege) => ({ path, privilege })),
  )
}

type Circumstances = {
  confirmedGuests: readonly number[]
  hasCeph: boolean
  /** Without this, snapshots are taken without a check of the free space. */
  mayGrantOnStorages: boolean
}

/** The roles and grants of a schedule's own token. Restore tests have none: they share the token of all tests. */
export function tokenPermissionsFor(
  action: ScheduleAction,
  { confirmedGuests, hasCeph, mayGrantOnStorages }: Circumstances,
): Pick<TokenSpec, 'roles' | 'grants'> {
  // A user who has a privilege only through a pool may not grant it with propagation.
  const grant = (path: string, role: string): Grant => ({ path, role, propagate: path === '/vms' })
  const auditor = (path: string): Grant => ({ path, role: 'PVEAuditor', propagate: true })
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
          ...(action.kind === 'snapshot' && mayGrantOnStorages ? [auditor('/storage')] : []),
        ]
  const used = Object.entries(roles).filter(([name]) => grants.some(({ role }) => role === name))
  return { roles: Object.fromEntries(used), grants }
}
