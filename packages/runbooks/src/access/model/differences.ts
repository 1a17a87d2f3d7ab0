import type { ComparisonRow } from '@steward/contracts'
import { say } from '../../say.ts'
import { listNames } from '../../shared/list-names.ts'
import { groupsOf, isGroup, parsePermissionId, userOf, type AccessChange, type AccessConfig } from './config.ts'
import {
  describeExpiry,
  describeGrants,
  describeHolder,
  distinctPaths,
  grantOn,
  relevantOn,
  type DescribeContext,
} from './describe.ts'
import { entriesOf, isBelow, pathsOf, privilegesOf, validUntil } from './evaluate.ts'

export type Transition = DescribeContext & {
  before: AccessConfig
  after: AccessConfig
  changes: readonly AccessChange[]
}
/** What a change means for one user or token. `until` is 0 while PVE refuses it. */
export type Difference = {
  holder: string
  until: { before: number; after: number }
  paths: { path: string; lost: string[]; gained: string[] }[]
}

/** Members of a pool without entries of their own all fare alike, so more than can be named are not evaluated. */
const maxMembers = 21

export function concerns(config: AccessConfig, { kind, id }: AccessChange, holder: string): boolean {
  const user = userOf(holder)
  if (kind === 'pool-member') return true
  if (kind === 'role') return [holder, user].some((name) => entriesOf(config, name).some(({ role }) => role === id))
  const named = kind === 'permission' ? parsePermissionId(id).holder : kind === 'group' ? `@${id}` : id
  return isGroup(named) ? groupsOf(config, user).includes(named.slice(1)) : named === holder || named === user
}

export function differencesOf({ before, after, changes, now }: Transition): Difference[] {
  const holders = new Set([before, after].flatMap((config) => [...config.user.keys(), ...config['api-token'].keys()]))
  const moved = changes.flatMap(({ kind, id }) => (kind === 'pool-member' ? id.split(' ').slice(1) : []))
  const members = [...after['pool-member'].keys()].toSorted().map((id) => id.split(' '))
  const pools = [...Map.groupBy(members, ([pool]) => `/pool/${pool}`)]

  function pathsFor(holder: string): string[] {
    if (moved.length > 0) return moved
    const own = [...pathsOf(before, holder), ...pathsOf(after, holder)]
    const entries = [before, after].flatMap((config) => [
      ...entriesOf(config, holder),
      ...entriesOf(config, userOf(holder)),
    ])
    const reached = pools.filter(([pool]) => entries.some(({ path }) => path === pool || isBelow(pool, path)))
    return [
      ...own,
      ...reached.flatMap(([pool, rows]) => [pool, ...rows.slice(0, maxMembers).map(([, path = '']) => path)]),
    ]
  }

  return [...holders].toSorted().flatMap((holder) => {
    if (!changes.some((change) => concerns(before, change, holder))) return []
    const untilIn = (config: AccessConfig) => (validUntil(config, holder) < now ? 0 : validUntil(config, holder))
    const until = { before: untilIn(before), after: untilIn(after) }
    const paths = [...new Set(pathsFor(holder))].toSorted().flatMap((path) => {
      const had = relevantOn(path, privilegesOf(before, holder, path))
      const has = relevantOn(path, privilegesOf(after, holder, path))
      const [lost, gained] = [had.filter((name) => !has.includes(name)), has.filter((name) => !had.includes(name))]
      return lost.length + gained.length > 0 ? { path, lost, gained } : []
    })
    return paths.length > 0 || until.before !== until.after ? { holder, until, paths } : []
  })
}

export function describeDifference({ holder, until, paths }: Difference, transition: Transition): ComparisonRow {
  const shown = distinctPaths(
    [transition.before, transition.after],
    holder,
    paths.map(({ path }) => path),
  )
  function describe(when: 'before' | 'after') {
    const config = transition[when]
    if (until.before === until.after)
      return describeGrants(
        config,
        shown.map((path) => grantOn(config, holder, path)),
        transition,
      )
    const expires = until[when] > 0 && until[when] < Infinity
    return [...describeHolder(config, holder, transition), ...(expires ? [describeExpiry(until[when])] : [])]
  }
  const [before, after] = [describe('before'), describe('after')]
  if (JSON.stringify(before) === JSON.stringify(after))
    for (const side of ['gained', 'lost'] as const) {
      const names = listNames([...new Set(paths.flatMap((path) => path[side]))])
      if (names) after.push(say(`access.${side}`, { names }))
    }
  return { label: say('access.name', { name: holder }), before, after }
}
