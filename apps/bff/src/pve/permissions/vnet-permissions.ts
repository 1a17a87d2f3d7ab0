import type { Permission } from '@steward/runbooks'
import { clusterWideKey, type ReadingStore } from '../readers/reading-store.ts'

/**
 * Moves a permission on a VNet to its zone. Runbooks request every network of a card as if it were a bridge of the
 * node, but PVE checks a VNet in its own zone (pve-guest-common: src/PVE/GuestHelpers.pm, check_vnet_access). null: the
 * name may be a VNet that Steward cannot see, so only PVE can decide.
 */
export function withVnetZone(
  need: Permission,
  { vnets, nodeNetwork }: Pick<ReadingStore, 'vnets' | 'nodeNetwork'>,
): Permission | null {
  const [, name, tag = ''] = /^\/sdn\/zones\/localnetwork\/([^/]+)(\/\d+)?$/.exec(need.path) ?? []
  if (name === undefined) return need
  const zone = vnets.read.get(clusterWideKey)?.value.find(({ vnet }) => vnet === name)?.zone
  if (zone !== undefined) return { ...need, path: `/sdn/zones/${zone}/${name}${tag}` }
  const isBridge =
    /^vmbr\d+$/.test(name) ||
    [...nodeNetwork.read.values()].some(({ value }) => value.interfaces.some(({ iface }) => iface === name))
  return isBridge ? need : null
}
