import type { StoredSettings } from '@steward/pve-format'
import type { EntryChange } from '../../resource/entries.ts'

export type AccessKind = 'user' | 'api-token' | 'group' | 'role' | 'permission' | 'pool-member'
/** The content of PVE's user.cfg: the entries of each kind by their IDs. */
export type AccessConfig = Readonly<Record<AccessKind, ReadonlyMap<string, StoredSettings>>>
export type AccessChange = EntryChange & { kind: AccessKind }

/** A holder is `user@realm`, `user@realm!token` or `@group`. */
export type AclEntry = { holder: string; path: string; role: string }

export const rootUser = 'root@pam'
export const noAccess = 'NoAccess'
/** PVE has no switch for a token, so an expiry in 1970 disables it. */
export const disabledExpiry = 1

// A user's name may itself contain `!` and `@`.
export const isGroup = (holder: string): boolean => holder.lastIndexOf('@') === 0
export const userOf = (holder: string): string => holder.replace(/![^!@]*$/, '')
export const isToken = (holder: string): boolean => userOf(holder) !== holder
export const realmOf = (userid: string): string => userid.slice(userid.lastIndexOf('@') + 1)

export const splitCommaList = (list: string | undefined): string[] => (list ? list.split(',') : [])

export const permissionId = ({ holder, path, role }: AclEntry): string => `${holder} ${path} ${role}`
export function parsePermissionId(id: string): AclEntry {
  const [holder = '', path = '', role = ''] = id.split(' ')
  return { holder, path, role }
}

export const permissionsIn = (config: AccessConfig): AclEntry[] => [...config.permission.keys()].map(parsePermissionId)
export const privilegesOfRole = (config: AccessConfig, role: string): string[] =>
  splitCommaList(config.role.get(role)?.['privs'])
export const groupsOf = (config: AccessConfig, userid: string): string[] =>
  splitCommaList(config.user.get(userid)?.['groups'])

export const hasHolder = (config: AccessConfig, holder: string): boolean =>
  isGroup(holder) ? config.group.has(holder.slice(1)) : config[isToken(holder) ? 'api-token' : 'user'].has(holder)

export const changeTo = (
  config: AccessConfig,
  kind: AccessKind,
  id: string,
  to: StoredSettings | null,
): AccessChange => ({
  kind,
  id,
  from: config[kind].get(id) ?? null,
  to,
})

export const reversed = (change: AccessChange): AccessChange => ({ ...change, from: change.to, to: change.from })

/** The permissions that PVE deletes together with a user, token or group. */
export function permissionsRemovedBy(config: AccessConfig, { kind, id, to }: AccessChange): AclEntry[] {
  if (to || !['user', 'api-token', 'group'].includes(kind)) return []
  return permissionsIn(config).filter(({ holder }) =>
    [holder, userOf(holder)].includes(kind === 'group' ? `@${id}` : id),
  )
}

export const withChanges = (config: AccessConfig, changes: readonly AccessChange[]): AccessConfig =>
  changes.reduce(withChange, config)

function withChange(config: AccessConfig, change: AccessChange): AccessConfig {
  const { kind, id, from, to } = change
  const entries = new Map(config[kind])
  if (to) {
    // Only the differences are sent, so what others have edited since the plan stays.
    const settings = { ...entries.get(id) }
    for (const key of Object.keys(from ?? {})) if (!(key in to)) delete settings[key]
    for (const [key, value] of Object.entries(to)) if (value !== from?.[key]) settings[key] = value
    return { ...config, [kind]: entries.set(id, settings) }
  }
  entries.delete(id)
  const permission = new Map(config.permission)
  for (const entry of permissionsRemovedBy(config, change)) permission.delete(permissionId(entry))
  return { ...config, permission, [kind]: entries }
}
