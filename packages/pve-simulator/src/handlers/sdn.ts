import type { ApiCall, Handlers } from '../protocol/context.ts'
import type { VnetDescription } from '../world/description.ts'
import type { Interface } from '../world/node.ts'

const pathOf = ({ zone, vnet }: VnetDescription): string => `/sdn/zones/${zone}/${vnet}`

/** The VNet rows for a node's list of interfaces (pve-network: src/PVE/Network/SDN.pm, get_local_vnets). */
export const localVnets = (call: ApiCall): Interface[] =>
  call.node.vnets
    .filter((vnet) => call.may(pathOf(vnet), 'SDN.Audit', 'SDN.Use'))
    .map(({ vnet, alias, vlanaware }) => ({
      iface: vnet,
      type: 'vnet',
      active: '1',
      ipam: 1,
      vlanaware: vlanaware ? 1 : 0,
      ...(alias !== undefined && { comments: alias }),
    }))

export const sdnHandlers: Handlers = {
  'GET /cluster/sdn/zones': (call) =>
    [...new Set(call.world.vnets.map(({ zone }) => zone))]
      .filter((zone) => call.may(`/sdn/zones/${zone}`, 'SDN.Audit', 'SDN.Allocate'))
      .map((zone) => ({ zone, type: 'vlan' })),
  'GET /cluster/sdn/vnets': (call) =>
    call.world.vnets
      .filter((vnet) => call.may(pathOf(vnet), 'SDN.Audit', 'SDN.Allocate'))
      .map(({ vnet, zone, tag, alias, vlanaware }) => ({
        vnet,
        zone,
        tag,
        alias,
        type: 'vnet',
        ...(vlanaware && { vlanaware: 1 }),
      })),
}
