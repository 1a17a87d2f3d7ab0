import type { GuestSelector, ScheduleAction } from '@steward/contracts'
import { execPrivilege, type Permission } from '@steward/runbooks'
import { isGuestUpdateAction, type GuestUpdateAction } from '../../updates/guests/schedule.ts'
import { privilegesOfRole } from '../../tokens/kinds.ts'
import type { Grant } from '../../tokens/steps.ts'

function guestUpdateRole(kind: GuestUpdateAction['kind'], isBefore9: boolean): string {
  return `StewardGuestUpdate${kind === 'guest-update-check' ? 'Check' : ''}${isBefore9 ? '8' : ''}`
}

const privilegesOn = (path: string, role: string): Permission[] =>
  (privilegesOfRole(role) ?? []).map((privilege) => ({
    path,
    ...(privilege === execPrivilege.privilege ? execPrivilege : { privilege }),
  }))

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
    return action.nodes.flatMap((node) => privilegesOn(`/nodes/${node}`, 'StewardNodeUpdate'))
  if (isGuestUpdateAction(action))
    return pathsOf(action.guests).flatMap((path) => privilegesOn(path, guestUpdateRole(action.kind, false)))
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

/** The grants of a schedule's own token. Restore tests have none: they share the token of all tests. */
export function grantsFor(
  action: ScheduleAction,
  { confirmedGuests, hasCeph, mayGrantOnStorages, backupStorages, isBefore9 }: Circumstances,
): Grant[] {
  // A user who has a privilege only through a pool may not grant it with propagation.
  const grant = (path: string, role: string): Grant => ({ path, role, propagate: path === '/vms' })
  const auditor = (path: string): Grant => ({ path, role: 'PVEAuditor', propagate: true })
  if (isGuestUpdateAction(action)) {
    const role = guestUpdateRole(action.kind, isBefore9)
    const installs = action.kind !== 'guest-update-check'
    const storages = installs ? backupStorages : []
    return [
      ...pathsOf(action.guests).map((path) => grant(path, role)),
      ...(installs && mayGrantOnStorages ? [auditor('/storage')] : []),
      ...storages.map((storage) => grant(`/storage/${storage}`, 'StewardUpdateBackup')),
    ]
  }
  return action.kind === 'node-updates'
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
}

/** A node may come back from its reinstallation with another release. */
export function grantForRelease(grant: Grant, isBefore9: boolean): Grant {
  const kind = (['guest-updates', 'guest-update-check'] as const).find(
    (other) => guestUpdateRole(other, !isBefore9) === grant.role,
  )
  return kind ? { ...grant, role: guestUpdateRole(kind, isBefore9) } : grant
}

export const areRolesBefore9 = (existing: ReadonlyMap<string, ReadonlySet<string>>): boolean =>
  existing.get('Administrator')?.has('VM.Monitor') === true
