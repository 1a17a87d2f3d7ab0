import { parseNodeInterface, type NodeInterface } from '@steward/pve-format'
import { clusterWideKey } from '../../../pve/readers/reading-store.ts'
import type { ReaderContext } from './reader-context.ts'

/**
 * The VNets that the user may see, as interfaces of a node. One is `missing` if its zone does not include the node, or
 * if it has not been applied yet. A cluster without VNets is not asked.
 */
export async function readVnets(
  node: string,
  { api, clusterView, may }: Pick<ReaderContext, 'api' | 'clusterView' | 'may'>,
  timeoutMs: number,
): Promise<NodeInterface[]> {
  const all = clusterView().poller.gathered().inputs.vnets.read.get(clusterWideKey)?.value ?? []
  const seen = all.filter(({ vnet, zone = '' }) =>
    ['SDN.Audit', 'SDN.Use'].some((right) => may(`/sdn/zones/${zone}/${vnet}`, right)),
  )
  if (seen.length === 0) return []
  const { data } = await api().call('nodeNetwork', { node, type: 'any_bridge' }, { timeoutMs })
  return seen.map(({ vnet }) => {
    const row = data.find(({ iface }) => iface === vnet)
    const state = row ? { active: 1, bridge_vlan_aware: row.vlanaware } : { exists: 0 }
    return parseNodeInterface({ iface: vnet, type: 'vnet', ...state })
  })
}
