import {
  type Interface,
  isWireless,
  type NetworkInterface,
  readInterface,
  readNetworkChanges,
  usersOf,
} from '@steward/pve-format'

const rank = ['bridge', 'OVSBridge', 'bond', 'OVSBond', 'vlan', 'eth']
const rankOf = ({ type }: Interface) => (rank.indexOf(type) < 0 ? rank.length : rank.indexOf(type))

export type Layout = {
  all: readonly Interface[]
  /** Interfaces that are not a port of another one, bridges first. */
  roots: readonly Interface[]
  /** Where a new card is added: the bridge with the gateway, else the first one that PVE's API can change. */
  bridge: Interface | null
  /** The names of interfaces that exist only in the pending changes, and so are expected to be inactive. */
  pending: ReadonlySet<string | null>
}

export function layoutOf(rows: readonly NetworkInterface[], changes = ''): Layout {
  const all = rows.map(readInterface)
  const roots = all.filter(({ name }) => !usersOf(name, all).some(({ ports }) => ports.includes(name)))
  const bridges = all.filter(({ type }) => type === 'bridge')
  return {
    all,
    roots: roots.toSorted((a, b) => rankOf(a) - rankOf(b)),
    pending: new Set(readNetworkChanges(changes).flatMap(({ name, kind }) => (kind === 'new' ? [name] : []))),
    bridge: bridges.find(({ settings }) => settings['gateway'] !== undefined) ?? bridges[0] ?? null,
  }
}

/** `free`: a card that nothing uses, such as one that was just plugged in. */
export function adviceFor(one: Interface, { all }: Pick<Layout, 'all'>): 'wireless' | 'free' | null {
  if (isWireless(one.name)) return 'wireless'
  const isUsed =
    one.automatic || one.automatic6 || one.settings['cidr'] !== undefined || one.settings['cidr6'] !== undefined
  return one.type !== 'eth' || one.missing || isUsed || usersOf(one.name, all).length > 0 ? null : 'free'
}

/** vmbr1 after vmbr0: the lowest number that is free. */
export function nextName(base: string, all: readonly Interface[]): string {
  const taken = new Set(all.map(({ name }) => name))
  let number = 0
  while (taken.has(`${base}${number}`)) number += 1
  return `${base}${number}`
}
