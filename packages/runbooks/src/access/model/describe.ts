import type { TranslatableMessage } from '@steward/contracts'
import { say, timeParameter } from '../../say.ts'
import { listNames } from '../../shared/list-names.ts'
import { disabledExpiry, hasHolder, isGroup, isToken, privilegesOfRole, userOf, type AccessConfig } from './config.ts'
import { decidingEntries, isBelow, pathsOf, privilegesOf, validUntil } from './evaluate.ts'

export type DescribeContext = { now: number; guests: readonly { vmid: number; name: string | null }[] }
type Scope = 'all' | 'guests' | 'guest' | 'pool' | 'storage' | 'path'
type Level = 'manage' | 'use' | 'see' | 'none' | 'some'
type Grant = { path: string; privileges: Iterable<string>; roles: readonly string[] }

export function scopeOf(path: string): Scope {
  if (path === '/') return 'all'
  if (path === '/vms/*') return 'guests'
  const [, collection] = /^\/(\w+)\/[^*]/.exec(path) ?? []
  return collection === 'vms' ? 'guest' : collection === 'pool' || collection === 'storage' ? collection : 'path'
}

const families: Readonly<Record<string, RegExp>> = {
  vms: /^(VM|Permissions)\./,
  storage: /^(Datastore|Permissions)\./,
  pool: /^(VM|Datastore|Pool|Permissions)\./,
  nodes: /^(Sys|Permissions)\./,
  access: /^(User|Group|Realm|Sys|Permissions)\./,
}

/** A role may contain privileges that mean nothing on a path. */
export const relevantOn = (path: string, privileges: Iterable<string>): string[] =>
  [...privileges].filter((privilege) => families[path.split('/')[1] ?? '']?.test(privilege) ?? true).toSorted()

export function nameOfPath(path: string, { guests }: Pick<DescribeContext, 'guests'>): string {
  const scope = scopeOf(path)
  const id = path.split('/').slice(2).join('/')
  if (scope === 'guest') return guests.find(({ vmid }) => vmid === Number(id))?.name ?? path
  return scope === 'pool' || scope === 'storage' ? id : path.replace('/*', '')
}

/** Whatever does not fit a level is `some`, and is spelled out. */
function levelOf(config: AccessConfig, path: string, held: readonly string[]): Level {
  if (held.length === 0) return 'none'
  const scope = scopeOf(path)
  const has = (privileges: readonly string[]) =>
    privileges.length > 0 && privileges.every((name) => held.includes(name))
  const writes = held.filter((name) => !/\.(Audit|Syslog)$/.test(name))
  const isWithin = (role: string) => writes.every((name) => privilegesOfRole(config, role).includes(name))
  const hasRole = (role: string) => has(relevantOn(path, privilegesOfRole(config, role)))
  if (hasRole('Administrator')) return 'manage'
  if (scope === 'all' || scope === 'path') return writes.length === 0 && hasRole('PVEAuditor') ? 'see' : 'some'
  if (scope === 'storage')
    return writes.length === 0
      ? 'see'
      : hasRole('PVEDatastoreAdmin')
        ? 'manage'
        : isWithin('PVEDatastoreUser')
          ? 'use'
          : 'some'
  if (hasRole('PVEVMAdmin')) return 'manage'
  if (has(['VM.Console', 'VM.PowerMgmt']) && isWithin('PVEVMUser')) return 'use'
  return writes.length === 0 && has(['VM.Audit']) ? 'see' : 'some'
}

/** One phrase for all paths of the same kind and level. */
export function describeGrants(
  config: AccessConfig,
  grants: readonly Grant[],
  context: DescribeContext,
): TranslatableMessage[] {
  const phrases = grants.map(({ path, privileges, roles }) => {
    const held = relevantOn(path, privileges)
    const level = levelOf(config, path, held)
    const what = level === 'some' ? listNames(held.length <= 3 || roles.length === 0 ? held : [...new Set(roles)]) : ''
    // PVEVMUser can also read and write the guest's files, which "use" alone would hide.
    const scope = scopeOf(path)
    const hasAgent = level === 'use' && held.some((name) => name.startsWith('VM.GuestAgent.File'))
    const key =
      hasAgent && (scope === 'guest' || scope === 'guests' || scope === 'pool')
        ? (`access.files-${scope}` as const)
        : (`access.${level}-${scope}` as const)
    return { key, what, name: nameOfPath(path, context) }
  })
  // "Nothing" stands alone, or not at all.
  const hasAny = phrases.some(({ key }) => !key.startsWith('access.none-'))
  const shown = phrases[0]?.key !== 'access.none-all' ? phrases : hasAny ? phrases.slice(1) : phrases.slice(0, 1)
  return [...Map.groupBy(shown, ({ key, what }) => `${key} ${what}`).values()].flatMap((same) =>
    same[0] ? say(same[0].key, { what: same[0].what, names: listNames(same.map(({ name }) => name)) }) : [],
  )
}

export const grantOn = (config: AccessConfig, holder: string, path: string): Grant => ({
  path,
  privileges: privilegesOf(config, holder, path),
  // A token may have less than its roles say.
  roles: isToken(holder) ? [] : decidingEntries(config, holder, path).map(({ role }) => role),
})

/** Leaves out the paths that only repeat their parent in each of the configurations. `paths` must be sorted. */
export const distinctPaths = (configs: readonly AccessConfig[], holder: string, paths: readonly string[]): string[] =>
  paths.filter((path) => {
    const parent = paths.findLast((other) => other !== path && isBelow(path, other.replace('/*', '')))
    return configs.some((config) => {
      const inherited = parent === undefined ? [] : privilegesOf(config, holder, parent)
      return relevantOn(path, inherited).join() !== relevantOn(path, privilegesOf(config, holder, path)).join()
    })
  })

/** Why PVE refuses a user or token, whatever its permissions. */
export function whyRefused(config: AccessConfig, holder: string, now: number): TranslatableMessage | null {
  const until = validUntil(config, holder)
  if (until >= now) return null
  const user = userOf(holder)
  if (!hasHolder(config, holder) || !hasHolder(config, user)) return say('access.absent')
  if (until <= disabledExpiry) return say('access.disabled', { id: until === 0 ? user : holder })
  return say('access.expired', { id: validUntil(config, user) === until ? user : holder, time: timeParameter(until) })
}

/** What a user, token or group may do, in words. */
export function describeHolder(config: AccessConfig, holder: string, context: DescribeContext): TranslatableMessage[] {
  const refusal = isGroup(holder) ? null : whyRefused(config, holder, context.now)
  if (refusal) return [refusal]
  const paths = distinctPaths([config], holder, pathsOf(config, holder))
  return describeGrants(
    config,
    (paths.length > 0 ? paths : ['/']).map((path) => grantOn(config, holder, path)),
    context,
  )
}

export const describeExpiry = (until: number): TranslatableMessage =>
  until === Infinity ? say('access.no-expiry') : say('access.until', { time: timeParameter(until) })
