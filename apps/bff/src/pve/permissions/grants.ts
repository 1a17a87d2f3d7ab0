import type { PveApi } from '@steward/pve-client'
import { shellWord } from '@steward/runbooks'
import { hasPrivilegeAt, type PermissionMap } from './visibility.ts'

/** The privileges of each role in this cluster. */
export type RolePrivileges = ReadonlyMap<string, ReadonlySet<string>>

export type PrivilegeGrant = {
  /** `user@realm`, or one of that user's tokens. */
  identity: string
  path: string
  privilege: string
  /** The privileges that the identity already has on that path, from any source. */
  held: ReadonlySet<string>
  roles: RolePrivileges
}

/**
 * The shell commands that add a privilege without removing any. An entry on a path replaces everything inherited from
 * above, and a user's entry replaces everything that groups grant there (pve-access-control: src/PVE/AccessControl.pm,
 * roles), so existing privileges are granted again.
 */
export function grantCommands({ identity, path, privilege, held, roles }: PrivilegeGrant): string[] {
  const auditor = roles.get('PVEAuditor')
  const required = auditor?.has(privilege) ? auditor : new Set([privilege])
  const made: string[] = []
  const single = (name: string): string => {
    const role = `Steward${name.replaceAll('.', '')}`
    const known = roles.get(role)
    // An administrator may have defined a role with this name differently.
    const free = known === undefined || (known.size === 1 && known.has(name)) ? role : `${role}Only`
    if (!roles.has(free)) made.push(`pveum role add ${free} --privs ${name}`)
    return free
  }
  const kept = rolesWithin(held, roles)
  const covered = new Set(kept.flatMap((role) => [...(roles.get(role) ?? [])]))
  const rest = [...held].filter((name) => !covered.has(name) && !required.has(name)).toSorted()
  const names = new Set([...kept, ...rest.map(single), required === auditor ? 'PVEAuditor' : single(privilege)])
  const option = identity.includes('!') ? 'tokens' : 'users'
  return [...made, `pveum acl modify ${path} --${option} ${shellWord(identity)} --roles ${[...names].join(',')}`]
}

/** The fewest roles that together grant only permissions that are already held. */
function rolesWithin(held: ReadonlySet<string>, roles: RolePrivileges): string[] {
  const chosen: string[] = []
  const left = new Set(held)
  const within = [...roles].filter(([, all]) => all.size > 0 && [...all].every((name) => held.has(name)))
  const largestFirst = within.toSorted(
    ([a, privileges], [b, other]) => other.size - privileges.size || (a < b ? -1 : 1),
  )
  for (const [role, privileges] of largestFirst) {
    if (![...privileges].some((name) => left.has(name))) continue
    chosen.push(role)
    for (const privilege of privileges) left.delete(privilege)
  }
  return chosen
}

/** The permissions on a path according to a listing: those listed there or inherited. */
export function privilegesAtPath(permissions: PermissionMap, path: string): Set<string> {
  const names = new Set(Object.values(permissions).flatMap((privileges) => Object.keys(privileges)))
  return new Set([...names].filter((name) => hasPrivilegeAt(permissions, path, name)))
}

export async function readRoles(api: PveApi): Promise<RolePrivileges> {
  const { data } = await api.call('roles', {})
  return new Map(data.map(({ roleid, privs }) => [roleid, new Set((privs ?? '').split(',').filter(Boolean))]))
}

/** The shell commands that add a privilege, based on the permissions and roles that PVE has now. */
export async function readGrantCommands(
  api: PveApi,
  required: Pick<PrivilegeGrant, 'identity' | 'path' | 'privilege'>,
): Promise<string[]> {
  const [roles, permissions] = await Promise.all([
    readRoles(api),
    api.call('accessPermissions', { path: required.path }),
  ])
  return grantCommands({ ...required, roles, held: new Set(Object.keys(permissions.data[required.path] ?? {})) })
}
