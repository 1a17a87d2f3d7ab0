import type { GuestSelector } from '@steward/contracts'
import type { Permission } from '@steward/runbooks'
import { createUserAccess } from '../../clusters/user-access.ts'
import { privilegesOfRole } from '../../tokens/kinds.ts'
import type { Grant } from '../../tokens/steps.ts'
import { hasPrivilege, type Actor } from '../../users/access/actor.ts'

/** PVE has no permissions for tags, so a tag needs the permission on all guests. */
export const pathsOf = (selector: GuestSelector): string[] =>
  'vmids' in selector
    ? selector.vmids.map((vmid) => `/vms/${vmid}`)
    : ['pool' in selector ? `/pool/${selector.pool}` : '/vms']

export const privilegesOn = (path: string, role: string): Permission[] =>
  (privilegesOfRole(role) ?? []).map((privilege) => ({ path, privilege }))

/** The permissions to see the selected guests, and to use this privilege on them. */
export const onGuests = (selector: GuestSelector, needed: string): Permission[] =>
  pathsOf(selector).flatMap((path) => [needed, 'VM.Audit'].map((privilege) => ({ path, privilege })))

/** A user who has a privilege only through a pool may not grant it with propagation. */
export const grant = (path: string, role: string): Grant => ({ path, role, propagate: path === '/vms' })

export const auditor = (path: string): Grant => ({ path, role: 'PVEAuditor', propagate: true })

/** Whether the user on whose behalf a schedule acts has a permission. */
export function ownerHas(actor: Actor, need: Permission): boolean {
  const { user, clusterView, ownerPermissions } = actor
  if (!ownerPermissions) return hasPrivilege(actor, need)
  const userAccess = new Map([[user, createUserAccess(user, ownerPermissions, [], 0)]])
  return hasPrivilege({ user, clusterView, cluster: { userAccess } }, need)
}

export const areRolesBefore9 = (existing: ReadonlyMap<string, ReadonlySet<string>>): boolean =>
  existing.get('Administrator')?.has('VM.Monitor') === true
