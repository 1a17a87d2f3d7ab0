import type { NodeDescription } from '../world/description.ts'

type Network = NonNullable<NodeDescription['network']>
type Row = Network[number]

const card = (iface: string): Row => ({ iface, type: 'eth', active: 1, exists: 1, method: 'manual', method6: 'manual' })
const started = { active: 1, autostart: 1, method: 'manual', method6: 'manual' }
const bridge = (iface: string, ports: string): Row => ({
  iface,
  type: 'bridge',
  ...started,
  bridge_ports: ports,
  bridge_stp: 'off',
  bridge_fd: '0',
})
const withAddress = (address: string): Row => ({ method: 'static', address, netmask: '24', cidr: `${address}/24` })
const withGateway = (address: string): Row => ({ ...withAddress(address), gateway: address.replace(/\d+$/, '1') })
const inOrder = (...rows: Row[]): Network => rows.map((row, at) => Object.assign({ priority: at + 3 }, row))

/** The network as PVE 9's installer sets it up, with pinned card names. */
export const installerNetwork = (address: string): Network =>
  inOrder(card('nic0'), { ...bridge('vmbr0', 'nic0'), ...withGateway(address) })

/** A VLAN-aware bridge on a bond, the node's address on a VLAN of it, and a card of its own for corosync. */
export const bondedNetwork = (address: string, second: string): Network =>
  inOrder(
    card('nic0'),
    card('nic1'),
    { ...card('nic2'), autostart: 1, ...withAddress(second) },
    { iface: 'bond0', type: 'bond', ...started, slaves: 'nic0 nic1', bond_mode: '802.3ad', bond_miimon: '100' },
    { ...bridge('vmbr0', 'bond0'), bridge_vlan_aware: 1, bridge_vids: '2-4094' },
    {
      iface: 'vmbr0.10',
      type: 'vlan',
      ...started,
      ...withGateway(address),
      'vlan-raw-device': 'vmbr0',
      'vlan-id': '10',
    },
  )

/** Edited by hand: the second bridge has an `iface` line without `inet`, for which PVE reports no method either. */
export function handWrittenNetwork(address: string): Network {
  const { method: _method, method6: _method6, ...inner } = bridge('vmbr1', '')
  return inOrder(card('eno1'), { ...bridge('vmbr0', 'eno1'), ...withGateway(address) }, { ...inner, families: '' })
}
