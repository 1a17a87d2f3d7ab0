import { entriesOf, type FirewallConfig, type FirewallEntry } from './config.ts'

/** Where names are looked up. `guest` is left out for all but a guest's own entries. */
export type Namespaces = { datacenter: FirewallConfig | null; guest?: FirewallConfig | null }

type Reference = { section: 'aliases' | 'ipset'; prefix: string | undefined; name: string }

/** Parses `alias`, `dc/alias`, `+set` or `+guest/set`; null for addresses. */
export function parseReference(text: string): Reference | null {
  const [, plus, prefix, name] = /^(\+)?(?:(dc|guest|sdn)\/)?([A-Za-z][\w-]+)$/.exec(text) ?? []
  return name === undefined ? null : { section: plus ? 'ipset' : 'aliases', prefix, name }
}

type Resolved = { owner: 'guest' | 'datacenter'; entry: FirewallEntry } | 'missing' | 'unknown'

/** A guest's own names hide those of the datacenter. Aliases ignore case, and IP sets do not. */
export function resolveReference({ section, prefix, name }: Reference, names: Namespaces): Resolved {
  if (prefix === 'sdn') return 'unknown'
  const findIn = (config: FirewallConfig | null) =>
    entriesOf(config, section).find((entry) =>
      section === 'aliases' ? entry.name?.toLowerCase() === name.toLowerCase() : entry.name === name,
    )
  const own = prefix === 'dc' ? undefined : findIn(names.guest ?? null)
  if (own) return { owner: 'guest', entry: own }
  if (prefix === 'guest') return 'missing'
  const shared = findIn(names.datacenter)
  if (shared) return { owner: 'datacenter', entry: shared }
  // SDN generates IP sets, which are also found without their prefix.
  const mayBeSdn = !prefix && section === 'ipset' && /^guest-ipam-|-(all|dhcp|gateway)$/.test(name)
  return names.datacenter === null || mayBeSdn ? 'unknown' : 'missing'
}

/** The aliases and IP sets that an entry names, as they are written. */
export const referencesIn = ({ source, dest, cidr }: FirewallEntry): (Reference & { text: string })[] =>
  [source, dest, cidr].flatMap((text = '') => {
    const reference = parseReference(text)
    return reference ? { ...reference, text } : []
  })

export type EntryFault = { missing: string } | { error: string }

/** Why PVE skips an entry. Missing names are looked up here, because a planned change may add or remove them. */
export function faultOf(entry: FirewallEntry, names: Namespaces): EntryFault | null {
  const { type, action = '', error } = entry
  if (type === 'group' && names.datacenter && !(`groups/${action}` in names.datacenter)) return { missing: action }
  const found = referencesIn(entry).map((reference) => [reference.text, resolveReference(reference, names)] as const)
  const missing = found.find(([, resolved]) => resolved === 'missing')?.[0]
  if (missing !== undefined) return { missing }
  if (error === undefined) return null
  const isRepaired =
    error.split('; ').every((part) => part.startsWith('no such ')) &&
    found.every(([, resolved]) => resolved !== 'unknown')
  return isRepaired ? null : { error }
}
