import type { NetworkInterface } from './replies.ts'

/** Splits PVE's list of port names; `none` is the empty list. */
export const parsePortList = (text: string | undefined): string[] =>
  (text ?? '').split(/[\s,;]+/).filter((port) => port !== '' && port !== 'none')

/** An interface of a node, with all settings that can be sent back to PVE. */
export type NodeInterface = {
  name: string
  /** PVE's type: bridge, bond, vlan, eth, OVSBridge … */
  type: string
  active: boolean
  /** Whether the card is configured but does not exist. */
  missing: boolean
  /** Ports of a bridge, or the cards of a bond. */
  ports: readonly string[]
  /** A VLAN's parent interface. */
  device: string | null
  /**
   * Whether the interface uses DHCP or IPv6 autoconfiguration, which no API call can set (pve-manager:
   * PVE/API2/Network.pm, update_network).
   */
  automatic: boolean
  automatic6: boolean
  /** The settings, with the API's names and formats. */
  settings: Readonly<Record<string, string>>
}

/** The settings that PVE's calls accept for an interface. */
export const interfaceSettingKeys: readonly string[] = [
  'autostart',
  'cidr',
  'gateway',
  'cidr6',
  'gateway6',
  'bridge_ports',
  'bridge_vlan_aware',
  'bridge_vids',
  'slaves',
  'bond_mode',
  'bond_xmit_hash_policy',
  'bond-primary',
  'vlan-raw-device',
  'vlan-id',
  'mtu',
  'comments',
]

export function parseNodeInterface(row: NetworkInterface): NodeInterface {
  const values = new Map<string, unknown>(Object.entries(row))
  const settings = interfaceSettingKeys.flatMap((name) => {
    const value = values.get(name)
    const text = typeof value === 'string' || typeof value === 'number' ? String(value).trim() : ''
    return text === '' || text === 'none' ? [] : [[name, text] as const]
  })
  return {
    name: row.iface,
    type: row.type,
    active: row.active === 1,
    missing: row.exists === 0 && row.active !== 1,
    ports: parsePortList(row.bridge_ports ?? row.slaves),
    device: row['vlan-raw-device'] ?? deviceIn(row.iface),
    automatic: row.method === 'dhcp',
    automatic6: row.method6 === 'dhcp' || row.method6 === 'auto',
    settings: Object.fromEntries(settings),
  }
}

/** `enp2s0.20` is VLAN 20 on enp2s0, even if only a bridge refers to it. */
const deviceIn = (name: string): string | null => /^(.+)\.\d+$/.exec(name)?.[1] ?? null

/** Lists an interface and everything that it depends on: a bridge's ports, a bond's members, a VLAN's parent. */
export function interfaceWithDependencies(
  name: string,
  all: readonly NodeInterface[],
  above: readonly string[] = [],
): string[] {
  if (above.includes(name)) return []
  const found = all.find((iface) => iface.name === name)
  const device = found ? found.device : deviceIn(name)
  const under = [...(found?.ports ?? []), ...(device === null ? [] : [device])]
  return [...new Set([name, ...under.flatMap((other) => interfaceWithDependencies(other, all, [...above, name]))])]
}

/** Interfaces that directly depend on this one: a bridge or bond with it as a port, or a VLAN on it. */
export const dependentInterfaces = (name: string, all: readonly NodeInterface[]): NodeInterface[] =>
  all.filter((iface) => iface.name !== name && (iface.ports.includes(name) || iface.device === name))

/**
 * Whether the card is wireless, which limits it to sending with its own MAC address. All PVE versions name such cards
 * `wl…`.
 */
export const isWireless = (name: string): boolean => name.startsWith('wl')

/** Whether the interface has the node's own address, ignoring the prefix length. */
export const hasAddress = ({ settings }: NodeInterface, address: string): boolean =>
  [settings['cidr'], settings['cidr6']].some((text) => text?.split('/')[0] === address)

/** The pending changes of one interface, as options of /etc/network/interfaces. */
export type InterfaceChange = {
  /** null: PVE's diff does not show which interface the lines belong to. */
  name: string | null
  /** Whether the interface is added, removed or modified. */
  kind: 'new' | 'gone' | 'changed'
  before: readonly string[]
  after: readonly string[]
}

type Side = { header: boolean; lines: string[] }

/** Parses PVE's unified diff of pending changes. */
export function parseNetworkDiff(diff: string): InterfaceChange[] {
  const found = new Map<string | null, { before: Side; after: Side }>()
  const of = (name: string | null) => {
    const known = found.get(name) ?? { before: { header: false, lines: [] }, after: { header: false, lines: [] } }
    found.set(name, known)
    return known
  }
  let at: Record<'before' | 'after', string | null> = { before: null, after: null }
  for (const line of diff.split('\n').slice(2)) {
    if (line.startsWith('@@')) at = { before: null, after: null }
    const text = line.slice(1).trim()
    const [word = '', name = '', family] = text.split(/\s+/)
    const sides = line.startsWith('-')
      ? (['before'] as const)
      : line.startsWith('+')
        ? (['after'] as const)
        : sidesOfBoth
    for (const side of sides) {
      if (word === 'iface') {
        at[side] = name
        of(name)[side].header = true
        if (sides.length === 1 && family !== 'inet6') of(name)[side].lines.push(text.replace(/^iface \S+ /, ''))
      } else if (/^(auto|source|source-directory|allow-\S+|mapping)$/.test(word)) {
        at[side] = null
        if (word === 'auto' && sides.length === 1) of(name)[side].lines.push(word)
      }
      // A comment outside an interface is PVE's own notice at the top of the file.
      else if (sides.length === 1 && text !== '' && (at[side] !== null || !text.startsWith('#')))
        of(at[side])[side].lines.push(text)
    }
  }
  return [...found].flatMap(([name, { before, after }]) => {
    const [gone, come] = [without(before.lines, after.lines), without(after.lines, before.lines)]
    const kind = before.header === after.header ? 'changed' : after.header ? 'new' : 'gone'
    // PVE writes a line for every existing card.
    const isNothing =
      kind === 'changed' ? gone.length + come.length === 0 : kind === 'new' && come.join() === 'inet manual'
    return isNothing ? [] : [{ name, kind, before: gone, after: come }]
  })
}

const sidesOfBoth = ['before', 'after'] as const
const without = (lines: readonly string[], others: readonly string[]) => lines.filter((line) => !others.includes(line))
