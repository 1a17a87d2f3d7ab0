import type { ApiCall, Handlers } from '../protocol/context.ts'
import { serverError } from '../protocol/errors.ts'
import { applyParameters, fileOf, namedList, refuseIf, requireDigest, visibleFiles, withDigest } from './calls.ts'
import type { FirewallEntry } from './file.ts'
import { addressError } from './validation.ts'

/** Aliases, and the addresses of an IP set. An edit replaces the whole entry. */
function entryHandlers(path: string, key: 'name' | 'cidr', listOf: (call: ApiCall) => FirewallEntry[]): Handlers {
  const errorOf = (call: ApiCall, { cidr }: FirewallEntry) => addressError(String(cidr), visibleFiles(call))
  const entryOf = (call: ApiCall): FirewallEntry => ({
    ...applyParameters(call, {}, key === 'cidr' ? 'name' : '', call.flag('nomatch') ? '' : 'nomatch'),
    cidr: call.needed('cidr').replace(/(?<=\.\d+)\/32$|\/128$/, ''),
  })
  const indexOf = (call: ApiCall) =>
    listOf(call).findIndex((entry) => String(entry[key]).toLowerCase() === String(entryOf(call)[key]).toLowerCase())
  return {
    [`GET ${path}`]: (call) =>
      withDigest(listOf(call))
        .map((entry) => Object.assign(entry, errorOf(call, entry) && { errors: { cidr: errorOf(call, entry) } }))
        .toSorted((a, b) => (String(a[key]) < String(b[key]) ? -1 : 1)),
    [`POST ${path}`](call) {
      const cidr = errorOf(call, entryOf(call))
      refuseIf(cidr !== undefined && { cidr })
      refuseIf(indexOf(call) >= 0 && { [key]: `'${call.needed(key)}' already exists` })
      listOf(call).push(entryOf(call))
    },
    [`PUT ${path}/{${key}}`](call) {
      requireDigest(call, listOf(call))
      refuseIf(indexOf(call) < 0 && { [key]: key === 'name' ? 'no such alias' : 'no such IP/Network' })
      listOf(call)[indexOf(call)] = entryOf(call)
    },
    [`DELETE ${path}/{${key}}`](call) {
      requireDigest(call, listOf(call))
      if (indexOf(call) >= 0) listOf(call).splice(indexOf(call), 1)
    },
  }
}

/** IP sets and security groups themselves. PVE reads their names in lower case, and does not look for their uses. */
export function containerHandlers(base: string, section: 'ipset' | 'groups'): Handlers {
  const key = section === 'ipset' ? 'name' : 'group'
  const rowsOf = (call: ApiCall) =>
    Object.entries(fileOf(call)[section])
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, { comment }]) => ({ [key]: name, ...(comment && { comment }) }))
  return {
    [`GET ${base}/${section}`]: (call) => withDigest(rowsOf(call)),
    [`POST ${base}/${section}`](call) {
      const [lists, name, former] = [fileOf(call)[section], call.needed(key), call.text('rename')]
      if (former) requireDigest(call, rowsOf(call))
      refuseIf(former !== undefined && !lists[former] && { [key]: `'${former}' does not exist` })
      refuseIf(name !== former && Object.hasOwn(lists, name) && { [key]: `'${name}' already exists` })
      const { entries = [], comment } = lists[former ?? ''] ?? {}
      delete lists[former ?? '']
      lists[name.toLowerCase()] = { entries, comment: call.text('comment') ?? comment }
    },
    [`DELETE ${base}/${section}/{${key}}`](call) {
      if (namedList(call, section).entries.length > 0 && !call.flag('force'))
        throw serverError(`'${call.needed(key)}' is not empty`)
      delete fileOf(call)[section][call.needed(key)]
    },
  }
}

export const nameHandlers = (base: string): Handlers => ({
  ...entryHandlers(`${base}/aliases`, 'name', (call) => fileOf(call).aliases),
  ...containerHandlers(base, 'ipset'),
  ...entryHandlers(`${base}/ipset/{name}`, 'cidr', (call) => namedList(call, 'ipset').entries),
})
