import { expect, test } from 'vitest'
import { dependenciesOf, dependentsOf, firstToStart, type GuestService } from './dependencies.ts'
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
  { iface: 'vmbr0', type: 'bridge', bridge_ports: 'bond0', cidr6: 'fd00::99/64' },
  { iface: 'bond0', type: 'bond', slaves: 'lan1 lan2' },
]
const links = [1, 2].map((port) => ({ name: `lan${port}`, hasCarrier: port === 2, master: 'bond0', speedMbit: null }))
const topologyOf = (...guests: TopologyGuest[]): Topology => ({
  guests,
  nodes: new Map([['alder', { state: 'ok', interfaces, links, nameservers: ['fd00::2'] }]]),
  storages: [3, 4].map((host) => ({ storage: `nas${host}`, type: 'nfs', server: `fd00::${host}` })),
  storageStates: new Map([['alder/local', 'ok']]),
})

const dependentsIn = (topology: Topology, vmid: number, service: GuestService) =>
  dependentsOf(vmid, service, topology).map(({ guest: { name }, isAssumed }) => (isAssumed ? `${name}?` : name))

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
  expect(dependentsIn(topology, 2, 'dns')).toEqual(['5', '8'])
})

test('a guest without static settings is assumed to use the gateway and DNS server of its network', () => {
  const dhcp = (options: string) => ({ net0: `name=eth0,ip6=dhcp,${options}` })
  const guests = [
    guest(5, dhcp('bridge=vmbr0')),
    guest(6, dhcp('bridge=vmbr0,tag=30')),
    guest(7, dhcp('bridge=vmbr0,link_down=1')),
    guest(8, { ...dhcp('bridge=vmbr0'), nameserver: '9.9.9.9' }),
    guest(9, { ostype: 'unmanaged' }),
    guest(10, { ...dhcp('bridge=vmbr0'), net1: 'name=eth1,bridge=vmbr1,ip=dhcp' }),
  ]
  const topology = topologyOf(guest(1), guest(2), ...guests)
  expect(dependentsIn(topology, 1, 'gateway')).toEqual(['2', '5?', '8?', '9?'])
  expect(dependentsIn(topology, 2, 'dns')).toEqual(['1', '5?', '9?'])
})

test('an assumed gateway or DNS server that is off is no cause', () => {
  const web = guest(5, { net0: 'name=eth0,bridge=vmbr0,ip6=auto' })
  const all = dependenciesOf(web, topologyOf(web, guest(1, {}, 'failed'), guest(2, {}, 'failed'), guest(3)))
  expect(all.filter(({ provider }) => provider).map(({ state }) => state)).toEqual(['unknown', 'unknown'])
})

test.each([
  ['ok', 'ok', 'unknown'],
  ['failed', 'ok', 'unknown'],
  ['failed', 'failed', 'failed'],
] as const)('a NAS by name that is %s, with a storage that is %s, counts as %s', (own, storage, state) => {
  const web = guest(9, { rootfs: 'films:a' })
  const all = dependenciesOf(web, {
    ...topologyOf(web, { ...guest(3, {}, own), name: 'vault' }),
    storages: [{ storage: 'films', type: 'nfs', server: 'Vault.home.arpa' }],
    storageStates: new Map([['alder/films', storage]]),
  })
  expect(all.find(({ kind }) => kind === 'nas')).toMatchObject({ state, isAssumed: true, provider: { vmid: 3 } })
})

test('the walk to the first guest to start ends in a circle', () => {
  const dns = guest(2, { rootfs: 'nas3:a' }, 'failed')
  const topology = topologyOf(dns, guest(3, { rootfs: 'nas4:a' }, 'failed'), guest(4, { rootfs: 'nas3:b' }, 'failed'))
  expect(firstToStart(dns, topology).vmid).toBe(4)
})
