import type { Config } from '../world/guest.ts'
import { liveInterfaces, portsOf } from '../world/interfaces.ts'
import type { Interface } from '../world/node.ts'
import type { Node } from '../world/node.ts'

/**
 * Why a network card cannot be connected on a node. `isLate` means that only QEMU's bridge script detects it
 * (pve-common: src/PVE/Network.pm, tap_plug).
 */
export type NetworkCardFault = { text: string; isLate: boolean }

export function findNetworkCardFault(node: Node, value: Config[string]): NetworkCardFault | undefined {
  const option = (name: string) => new RegExp(`(?:^|,)${name}=([^,]+)`).exec(String(value))?.[1]
  const bridge = option('bridge')
  if (bridge === undefined) return undefined
  const vnet = node.vnets.find((candidate) => candidate.vnet === bridge)
  // pve-network: src/PVE/Network/SDN/Zones/Plugin.pm, tap_plug
  if (vnet)
    return (option('tag') ?? option('trunks')) !== undefined && !vnet.vlanaware
      ? { text: `vm vlans are not allowed on vnet ${bridge}`, isLate: true }
      : undefined
  const rows = liveInterfaces(node)
  const found = rows.find((row) => row.iface === bridge && (row.type === 'bridge' || row.type === 'OVSBridge'))
  if (!found) return { text: `bridge '${bridge}' does not exist`, isLate: false }
  if (found.type !== 'bridge' || Number(found.bridge_vlan_aware ?? 0) === 1) return undefined
  if (option('trunks') !== undefined)
    return { text: 'vlan aware feature need to be enabled to use trunks', isLate: true }
  const tag = option('tag')
  if (tag === undefined) return undefined
  const ports = portsOf(found).filter((port) => isPhysical(port, rows))
  if (ports.length === 0) return { text: `no physical interface on bridge '${bridge}'`, isLate: true }
  const long = ports.find((port) => `${port}.${tag}`.length > 15)
  if (long === undefined) return undefined
  return {
    text: `can't add vlan tag ${tag} to interface ${long} - the interface name ${long}.${tag} is too long`,
    isLate: true,
  }
}

const isPhysical = (port: string, rows: readonly Interface[]): boolean =>
  rows.find(({ iface }) => iface === port)?.exists !== 0

export const networkCardsOf = (config: Config): [key: string, value: Config[string]][] =>
  Object.entries(config).filter(([key]) => /^net\d+$/.test(key))
