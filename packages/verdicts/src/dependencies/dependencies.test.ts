import { expect, test } from 'vitest'
import { dependenciesOf, dependentsOf, firstToStart } from './dependencies.ts'
import type { Topology, TopologyGuest } from './topology.ts'

const guest = (vmid: number, config = {}, state: TopologyGuest['state'] = 'ok'): TopologyGuest => ({
  vmid,
  state,
  kind: 'lxc',
  node: 'alder',
  name: String(vmid),
  isHidden: false,
  isStopped: state === 'failed',
  addresses: [],
  config: { rootfs: 'local:a', net0: `name=eth0,bridge=vmbr0,ip6=fd00::${vmid}/64,gw6=FD00:0::1`, ...config },
})
const interfaces = [
  { iface: 'vmbr0', type: 'bridge', bridge_ports: 'bond0' },
  { iface: 'bond0', type: 'bond', slaves: 'lan1 lan2' },
]
const links = [1, 2].map((port) => ({ name: `lan${port}`, hasCarrier: port === 2, master: 'bond0', speedMbit: null }))
const topologyOf = (...guests: TopologyGuest[]): Topology => ({
  guests,
  nodes: new Map([['alder', { state: 'ok', interfaces, links, nameservers: ['fd00::2'] }]]),
  storages: [3, 4].map((host) => ({ storage: `nas${host}`, type: 'nfs', server: `fd00::${host}` })),
  storageStates: new Map([['alder/local', 'ok']]),
})

test('lists what a guest needs, with the guests that provide it', () => {
  const web = guest(9, { mp0: '/mnt/pve/nas3/films,mp=/films', dev0: '/dev/dri/card0,mode=0666' })
  const all = dependenciesOf(web, topologyOf(web, guest(1), guest(3, {}, 'failed')))
  expect(all.map(({ kind, state, provider }) => `${kind} ${state} ${provider?.vmid ?? ''}`.trim()).toSorted()).toEqual([
    'bridge ok',
    'device unknown',
    'directory unknown',
    'dns unknown',
    'gateway ok 1',
    'nas failed 3',
    'node ok',
    'storage ok',
    'uplink ok',
  ])
})

test('a DNS server’s dependents are the running guests without a second one', () => {
  const [withSpare, withDeadSpare] = [
    guest(6, { nameserver: 'fd00::2 9.9.9.9' }),
    guest(8, { nameserver: 'fd00::2 fd00::7' }),
  ]
  const topology = topologyOf(guest(2), guest(5), withSpare, guest(7, {}, 'failed'), withDeadSpare)
  expect(dependentsOf(2, 'dns', topology).map(({ vmid }) => vmid)).toEqual([5, 8])
})

test('the walk to the first guest to start ends in a circle', () => {
  const dns = guest(2, { rootfs: 'nas3:a' }, 'failed')
  const topology = topologyOf(dns, guest(3, { rootfs: 'nas4:a' }, 'failed'), guest(4, { rootfs: 'nas3:b' }, 'failed'))
  expect(firstToStart(dns, topology).vmid).toBe(4)
})
