import { parsePortList, type NetworkInterface } from '@steward/pve-format'

/** Resolves a bridge, bond or VLAN to the physical network cards underneath it. */
export function physicalCardsOf(
  iface: string,
  interfaces: readonly NetworkInterface[],
  above: readonly string[] = [],
): string[] {
  // Guards against a cycle, which no valid configuration has.
  if (above.includes(iface)) return []
  const item = interfaces.find((candidate) => candidate.iface === iface)
  const below = item ? belowOf(item) : [iface.split(/[.:]/)[0] ?? iface].filter((name) => name !== iface)
  if (below.length === 0) return item === undefined || item.type === 'eth' ? [iface] : []
  return [...new Set(below.flatMap((name) => physicalCardsOf(name, interfaces, [...above, iface])))]
}

function belowOf(item: NetworkInterface): string[] {
  if (item.bridge_ports !== undefined) return parsePortList(item.bridge_ports)
  if (item.slaves !== undefined) return parsePortList(item.slaves)
  const raw = item['vlan-raw-device'] ?? item.iface.split(/[.:]/)[0] ?? item.iface
  return raw === item.iface ? [] : [raw]
}

/** Names that the kernel or PVE's pinning gives to network cards. All others (VLANs, bonds, tunnels) depend on the configuration. */
const card = /^(?:(?:eth|en|ib|usb|wl)\w+|(?:nic|if)\d+)$/

/**
 * Whether a port refers to a network card that does not exist. PVE lists every card of the host; one that is only in
 * the configuration is either not listed, or has neither `exists` nor `active` (pve-common: src/PVE/INotify.pm).
 */
export function isPortMissing(port: string, interfaces: readonly NetworkInterface[]): boolean {
  const found = interfaces.find((item) => item.iface === port)
  if (!found) return card.test(port)
  if (found.exists === 0) return !found.active
  return card.test(port) && (found.type === 'eth' || found.type === 'unknown') && !found.exists && !found.active
}

/** Other names may be SDN networks, which the node's interface list omits. */
export const isStandardBridgeName = (bridge: string | null): bridge is string =>
  bridge !== null && /^vmbr\d+$/.test(bridge)

/** Whether a bridge passes a VLAN to its ports. One that is not VLAN aware passes all, and VLAN 1 is the untagged one. */
export function carriesVlan(bridge: NetworkInterface, tag: number): boolean {
  const { bridge_vlan_aware: isAware, bridge_vids: vids, bridge_ports: ports } = bridge
  if (!isAware || !vids || tag === 1 || parsePortList(ports).length === 0) return true
  return vids.split(/[\s,;]+/).some((range) => {
    const [first = 0, last = first] = range.split('-').map(Number)
    return first <= tag && tag <= last
  })
}
