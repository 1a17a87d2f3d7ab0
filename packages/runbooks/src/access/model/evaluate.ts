import {
  groupsOf,
  hasHolder,
  isToken,
  noAccess,
  permissionId,
  permissionsIn,
  privilegesOfRole,
  rootUser,
  userOf,
  type AccessConfig,
  type AclEntry,
} from './config.ts'

// The rules are those of pve-access-control: src/PVE/AccessControl.pm (roles) and RPCEnvironment.pm (permissions).

type Index = { byHolder: Map<string, AclEntry[]>; membersByPath: Map<string, string[][]> }
const indexes = new WeakMap<AccessConfig, Index>()

function indexOf(config: AccessConfig): Index {
  const index = indexes.get(config) ?? {
    // PVE's order changes with every call, and a plan must not.
    byHolder: Map.groupBy(
      permissionsIn(config).toSorted((a, b) => (a.role < b.role ? -1 : 1)),
      ({ holder }) => holder,
    ),
    membersByPath: Map.groupBy(
      [...config['pool-member'].keys()].map((id) => id.split(' ')),
      ([, path = '']) => path,
    ),
  }
  indexes.set(config, index)
  return index
}

export const isBelow = (path: string, parent: string): boolean =>
  path !== parent && (parent === '/' || path.startsWith(`${parent}/`))
export const propagates = (config: AccessConfig, entry: AclEntry): boolean =>
  config.permission.get(permissionId(entry))?.['propagate'] !== '0'
export const isSeparated = (config: AccessConfig, holder: string): boolean =>
  isToken(holder) && config['api-token'].get(holder)?.['privsep'] !== '0'

/** A holder's own entries, and those of its groups. */
export const entriesOf = (config: AccessConfig, holder: string): AclEntry[] =>
  [holder, ...groupsOf(config, holder).map((group) => `@${group}`)].flatMap(
    (name) => indexOf(config).byHolder.get(name) ?? [],
  )

/** The deepest path wins, and there a holder's own entries replace those of its groups. */
function nearestEntries(config: AccessConfig, holder: string, path: string): AclEntry[] {
  const reaching = entriesOf(config, holder).filter(
    (entry) => entry.path === path || (isBelow(path, entry.path) && propagates(config, entry)),
  )
  const rankOf = (entry: AclEntry) => entry.path.length * 2 + Number(entry.holder === holder)
  const best = Math.max(...reaching.map(rankOf))
  return reaching.filter((entry) => rankOf(entry) === best)
}

/** The entries in effect on a path. Those of its pools are added, and `NoAccess` cancels all others. */
export function decidingEntries(config: AccessConfig, holder: string, path: string): AclEntry[] {
  const pools = (indexOf(config).membersByPath.get(path) ?? []).map(([pool]) => `/pool/${pool}`)
  const entries = [path, ...pools].flatMap((source) => nearestEntries(config, holder, source))
  const denial = entries.find(({ role }) => role === noAccess)
  return denial ? [denial] : entries
}

/** Like PVE's own answer, this ignores whether the account is disabled or has expired. */
export function privilegesOf(config: AccessConfig, holder: string, path: string): Set<string> {
  if (holder === rootUser) return new Set(privilegesOfRole(config, 'Administrator'))
  if (!hasHolder(config, holder)) return new Set()
  const own = decidingEntries(config, holder, path).flatMap(({ role }) => privilegesOfRole(config, role))
  if (!isToken(holder)) return new Set(own)
  const ofUser = privilegesOf(config, userOf(holder), path)
  return isSeparated(config, holder) ? new Set(own.filter((privilege) => ofUser.has(privilege))) : ofUser
}

/** When a user or token stops working (Unix seconds); 0 if it is disabled or does not exist. */
export function validUntil(config: AccessConfig, holder: string): number {
  const settings = config[isToken(holder) ? 'api-token' : 'user'].get(holder)
  if (!settings || settings['enable'] === '0') return 0
  return Math.min(
    Number(settings['expire']) || Infinity,
    isToken(holder) ? validUntil(config, userOf(holder)) : Infinity,
  )
}

/** An administrator can grant any permission, and so can repair every other loss of access. */
export const administratorsIn = (config: AccessConfig): string[] =>
  [...config.user.keys()].filter((user) =>
    ['/', '/access', '/access/groups'].every((path) => privilegesOf(config, user, path).has('Permissions.Modify')),
  )

const collections = ['/vms', '/storage', '/nodes', '/pool']

/** `/vms/*` stands for any guest without entries of its own. */
export const typicalPath = (path: string): string => (collections.includes(path) ? `${path}/*` : path)

/** The paths on which a holder's privileges can differ, parents first. */
export function pathsOf(config: AccessConfig, holder: string): string[] {
  const own = [holder, userOf(holder)].flatMap((name) => entriesOf(config, name)).map(({ path }) => path)
  return [...new Set(['/', '/access', '/access/groups', ...collections, ...own].map(typicalPath))].toSorted()
}
