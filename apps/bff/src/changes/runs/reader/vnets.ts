import { readInterface, type Interface } from '@steward/pve-format'
import { whole } from '../../../pve/readers/reading-store.ts'
import type { Look } from './look.ts'

/**
 * The VNets that the user may see, as interfaces of a node. One is `missing` if its zone does not include the node, or
 * if it has not been applied yet. A cluster without VNets is not asked.
 */
export async function readVnets(
  node: string,
  { api, clusterView, may }: Pick<Look, 'api' | 'clusterView' | 'may'>,
  timeoutMs: number,
): Promise<Interface[]> {
  const all = clusterView().poller.gathered().facts.vnets.read.get(whole)?.value ?? []
  const seen = all.filter(({ vnet, zone = '' }) =>
    ['SDN.Audit', 'SDN.Use'].some((right) => may(`/sdn/zones/${zone}/${vnet}`, right)),
  )
  if (seen.length === 0) return []
  const { data } = await api().call('nodeNetwork', { node, type: 'any_bridge' }, { timeoutMs })
  return seen.map(({ vnet }) => {
    const row = data.find(({ iface }) => iface === vnet)
    const state = row ? { active: 1, bridge_vlan_aware: row.vlanaware } : { exists: 0 }
    return readInterface({ iface: vnet, type: 'vnet', ...state })
  })
}
