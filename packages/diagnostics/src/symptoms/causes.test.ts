import {
  bound,
  deviceFile,
  directory,
  insideWith,
  mount,
  stick,
  withDevice,
  withStick,
} from '../testing/attachments.ts'
import { expect, test } from 'vitest'
import { now } from '../testing/inputs.ts'
import { card, factsOf, mac, mib, neighborWith, off, other, type Situation } from '../testing/symptoms.ts'
import { diagnoseSymptoms } from './diagnose.ts'
import { impacts, type CauseId } from './impacts.ts'

const net = (options: string, bridge?: string) => ({ ct: { net0: card(options, bridge) } })
const eth0 = (addresses: string[], more = {}) => ({
  interfaces: [{ name: 'eth0', mac, isUp: true, addresses, ...more }],
})
const sandbox = (state: 'hidden' | 'read-only', inside = ['jellyfin'], outside: string[] = []) => ({
  state,
  inside,
  outside,
})
const noRoute = { gateways: [], nameservers: null }
const silent = { gateways: [{ address: '10.0.0.1', device: 'eth0', answers: false }], nameservers: null }
const link = (name: string, more: object) => ({
  report: { links: [{ name, hasCarrier: true, master: 'vmbr0', speedMbit: null, ...more }] },
})
const service = (name: string, more = {}) => ({
  failedServices: [{ name, exitStatus: 1, signal: null, log: ['no'], ...more }],
})
const composed = (state: string) =>
  service('cloud-db (notes)', { compose: { project: 'notes', service: 'cloud-db', state, logLine: 'no' } })
const root = (freeBytes: number, freeInodes: number) => ({
  fileSystems: [{ mount: '/', totalBytes: 1e9, freeBytes, freeInodes }],
})
const firewall = (options = {}) => ({
  ...net('ip=10.0.0.50/24,gw=10.0.0.1,firewall=1'),
  firewall: {
    nodes: [],
    guests: [
      { ...other(50, { vmid: 100, addresses: ['10.0.0.50'] }), cards: [{ key: 'net0', isOn: true, addresses: [] }] },
    ],
    configs: {
      datacenter: { options: [{ enable: '1' }] },
      'node/alder': {},
      'guest/100': { options: [{ enable: '1', ...options }] },
    },
  },
})
const read = (bytes: number, key = 'scsi0') => ({
  status: { blockstat: { [key]: { rd_bytes: bytes, rd_operations: 10 } } },
})
const later = (status: object) => ({
  agentAnswers: true,
  later: { afterSec: 3, status: { status: 'running', ...status } },
})
const swaps = (actual: number) => ({
  vm: {},
  status: { ballooninfo: { mem_swapped_in: 0, actual: actual * mib, max_mem: 512 * mib } },
  ...later({ ballooninfo: { mem_swapped_in: 30 * mib } }),
})
const cloudInit = { ide2: 'local:100/vm-100-cloudinit.qcow2,media=cdrom', ipconfig0: 'ip=10.0.0.50/24,gw=10.0.0.1' }
const waits = { load: { pressureiofull: 40 } }
const task = (type: string) => ({ ...waits, tasks: [{ id: 'UPID', type, startedAt: now - 300, endedAt: null }] })
const shortNode = { memtotal: 8e9, memavailable: 1e8, pressurememoryfull: 9 }
const busyNode = { load: { pressurecpusome: 50 }, nodeLoad: { cpu: 0.99 } }
const [refused, timeout] = [{ page: { failure: 'refused' } }, { page: { failure: 'timeout' } }] as const

const closed = { canRead: false, canWrite: false }
const tried = (steps: object) => ({ test: { file: '.steward-1', isFinished: true, read: null, ...steps } })
const inFstab = (unprivileged: string) => ({
  ct: { unprivileged },
  inside: { attachments: insideWith('/', directory(), {}, { fstab: [mount('/nas', 'cifs')] }) },
})
const render = '/dev/dri/renderD128'
const entry = `${render} dev/dri/renderD128 none bind,create=file`

/** Each cause with a situation in which it is the headline, and the label of its first repair. */
const cases: Record<CauseId, [Situation, RegExp?]> = {
  'guest-stopped': [{ guest: off }, /^Start/],
  'start-failed': [{ guest: off, problems: [{ rule: 'guest-start-failed', params: { guest: '100', error: 'no' } }] }],
  'nas-guest-down': [{ storage: { server: '10.0.0.9' }, others: [other(9, off)] }, /Start guest9/],
  'storage-unavailable': [{ storageState: 'failed' }, /storages/],
  'boot-disk-missing': [{ vm: { scsi0: '' }, ...read(0) }, /hardware/],
  'boot-emergency': [{ vm: {}, screen: 'emergency' }, /Console/],
  'boot-incomplete': [
    { vm: {}, agentAnswers: false, status: { netout: 0, blockstat: { scsi0: { wr_bytes: 1e7 } } } },
    /Console/,
  ],
  'boot-order': [{ vm: { boot: 'order=net0' }, ...read(0) }, /scsi0/],
  'boot-from-other-device': [
    { vm: { boot: 'order=ide2;scsi0' }, status: { ...read(1e8, 'ide2').status, diskread: 1e8 } },
    /scsi0/,
  ],
  'boot-disk-empty': [{ vm: {}, ...read(512), systemDiskUsedBytes: 0 }, /hardware/],
  'boot-unlike-template': [{ vm: {}, ...read(512), template: { name: 'base', config: { bios: 'ovmf' } } }, /OVMF|UEFI/],
  'boot-secure-boot': [{ vm: { bios: 'ovmf', efidisk0: 'local:e,pre-enrolled-keys=1' }, ...read(mib) }, /Secure Boot/],
  'boot-firmware': [{ vm: { bios: 'ovmf' }, ...read(20_000) }, /BIOS/],
  'boot-controller': [{ vm: { ostype: 'win11' }, ...read(9e7) }, /SATA/],
  'boot-root-not-mounted': [{ vm: {}, ...read(2e7) }, /Console/],
  'boot-memory': [{ vm: { memory: '96' }, ...read(2e7) }, /512 MiB/],
  'boot-cpu-type': [{ vm: { cpu: '' }, ...read(9e7) }, /x86-64-v3/],
  'cloud-init-failed': [{ vm: cloudInit, inside: { cloudInit: { state: 'failed', errors: ['bad'] } } }, /Console/],
  'cloud-init-inactive': [{ vm: cloudInit, inside: { cloudInit: { state: 'absent', errors: [] } } }, /Console/],

  'card-missing': [{ ct: { net0: '' } }, /hardware/],
  'card-disconnected': [{ ...net('ip=dhcp,link_down=1'), ...timeout }, /Connect/],
  'card-without-driver': [{ vm: {}, interfaces: [] }, /e1000/i],
  'card-not-configured': [{ vm: {}, inside: { ...eth0([], { isUp: false }), ...noRoute } }, /Console/],
  'mac-filtered': [{ ...firewall(), inside: { ...eth0(['10.0.0.50/24'], { mac: '02' }), ...silent } }, /firewall/],
  'firewall-blocks-outgoing': [firewall({ policy_out: 'DROP' }), /firewall/],
  'bridge-missing': [net('ip=dhcp', 'vmbr7'), /bridge/],
  'vlan-not-on-bridge': [
    { ...net('ip=dhcp,tag=30'), bridge: { bridge_vlan_aware: 1, bridge_vids: '10 20-29' } },
    /Remove/,
  ],
  'vlan-not-carried': [{ ...net('ip=dhcp,tag=30'), inside: { ...eth0([]), ...noRoute } }, /Remove/],
  'subnet-elsewhere': [net('ip=10.0.0.50/24,gw=10.0.0.1', 'vmbr1'), /vmbr0/],
  'port-detached': [{ ...link('veth100i0', { master: null }), inside: silent }, /net0|card/],
  'docker-on-node': [{ report: { dockerDropsForwarding: true }, ...timeout }],
  'bridge-isolated': [net('ip=dhcp', 'vmbr1'), /bridge/],
  'uplink-down': [{ ...link('eno1', { hasCarrier: false }), inside: silent }],
  'uplink-missing': [{ bridge: { bridge_ports: 'enp3s0' } }, /network/],
  'uplink-hangs': [{ inside: silent, problems: [{ rule: 'network-card-hangs', params: { iface: 'eno1' } }] }],
  'uplink-wireless': [
    {
      node: {
        interfaces: [
          { iface: 'vmbr0', type: 'bridge', bridge_ports: 'wlo1' },
          { iface: 'wlo1', type: 'eth', exists: 1 },
        ],
      },
    },
    /network/,
  ],
  'no-way-out': [{ ...net('ip=10.0.0.50/24,gw=10.0.0.2'), bridge: { bridge_ports: '' }, report: {} }, /network/],
  'address-missing': [net('type=veth'), /DHCP/i],
  'dhcp-no-answer': [{ ...net('ip=dhcp'), inside: { ...eth0(['169.254.3.3/16']), ...noRoute } }, /hardware/],
  'dhcp6-waits': [{ ...net('ip=dhcp,ip6=dhcp'), inside: {} }, /auto|SLAAC/],
  'address-not-applied': [{ inside: { ...eth0([]), ...noRoute } }, /Reboot/],
  'cloud-init-not-applied': [{ vm: cloudInit, inside: eth0(['10.0.0.99/24']) }, /Reboot/],
  'network-service-failed': [
    { inside: { ...eth0([]), ...noRoute, ...service('systemd-networkd', { exitStatus: 226 }) } },
    /nesting/,
  ],
  'address-duplicate': [
    {
      others: [other(50), other(70, { config: { net0: 'name=eth0,bridge=vmbr0,ip=dhcp' }, addresses: ['10.0.0.70'] })],
    },
    /own address/,
  ],
  'mac-duplicate': [{ others: [other(7, { config: { net0: card('ip=dhcp') } })] }, /own address/],
  'address-is-gateway': [net('ip=10.0.0.1/24,gw=10.0.0.1'), /hardware/],
  'subnet-unlike-neighbors': [net('ip=10.7.0.50/24,gw=10.7.0.1'), /hardware/],
  'prefix-wrong': [net('ip=10.0.0.50/32,gw=10.0.0.1'), /10.0.0.50\/24/],
  'gateway-missing': [net('ip=10.0.0.50/24'), /10.0.0.1/],
  'gateway-outside-subnet': [net('ip6=fd00::5/64,gw6=fd01::1'), /hardware/],
  'gateway-unlike-neighbors': [net('ip=10.0.0.50/24,gw=10.0.0.254'), /10.0.0.1/],
  'gateway-guest-down': [{ others: [other(1, off)] }, /Start guest1/],
  'link-silent': [{ inside: silent, ...timeout }, /net0|card/],
  'gateway-silent': [{ inside: silent, report: {} }, /hardware/],
  'route-missing': [{ inside: noRoute }, /Reboot/],
  'internet-unreachable': [{ inside: { internet: { target: 'a.test:443', result: 'unreachable' } } }],
  'dns-unusable': [{ ct: { nameserver: '' }, node: { nameservers: ['100.100.100.100'] } }, /10.0.0.53/],
  'dns-guest-down': [{ others: [other(53, off)], page: { failure: 'name-not-found', address: null } }, /Start guest53/],
  'dns-silent': [
    { ct: { nameserver: '10.0.0.8' }, inside: { nameservers: [{ address: '10.0.0.8', answers: false }] } },
    /10.0.0.53/,
  ],
  'dns-first-silent': [
    {
      ct: { nameserver: '10.0.0.8 10.0.0.53' },
      inside: {
        nameservers: [
          { address: '10.0.0.8', answers: false },
          { address: '10.0.0.53', answers: true },
        ],
      },
    },
    /server 10.0.0.53 and/,
  ],
  'node-not-forwarding': [
    {
      ct: { net0: card('ip=10.0.0.50/24,gw=10.0.0.2'), nameserver: '' },
      bridge: { bridge_ports: '' },
      node: { nameservers: ['10.9.0.1'] },
      inside: { nameservers: [{ address: '10.9.0.1', answers: false }] },
    },
    /network/,
  ],
  'vpn-route': [
    {
      ...timeout,
      inside: {
        interfaces: [
          ...eth0(['10.0.0.50/24']).interfaces,
          { name: 'tailscale0', mac: null, isUp: true, addresses: ['100.64.0.5/32'] },
        ],
        nameservers: [{ address: '10.0.0.53', answers: false }],
      },
    },
    /Console/,
  ],
  'dns-missing': [{ inside: { nameservers: [] } }, /Reboot/],
  'dns-no-result': [{ inside: { internet: { target: 'a.test:443', result: 'name-not-found' } } }],

  'page-name-not-found': [{ page: { failure: 'name-not-found', address: null } }],
  'page-address-changed': [{ page: { failure: 'no-route', address: '10.0.0.77' }, inside: {} }, /guest/],
  'page-proxy-down': [{ page: { failure: 'no-route', address: '10.0.0.7' }, others: [other(7, off)] }, /Start guest7/],
  'page-no-route': [{ page: { failure: 'no-route' } }],
  'page-firewall': [{ ...firewall(), ...timeout, inside: {} }, /firewall/],
  'page-unanswered': [{ ...timeout, inside: {} }, /Console/],
  'page-loopback-only': [{ ...refused, inside: { listeners: [{ address: '127.0.0.1', port: 80 }] } }, /Console/],
  'page-port-closed': [{ ...refused, inside: { listeners: [] } }, /Reboot/],
  'page-refused': [refused, /Console/],
  'page-tls': [{ page: { failure: 'tls' }, inside: {} }, /Console/],
  'page-http-error': [{ page: { status: 500 }, inside: {} }, /Console/],
  'file-system-full': [{ page: { status: 500 }, inside: { ...root(0, 9), ...service('db') } }, /disk/],
  'inodes-exhausted': [{ page: { status: 500 }, inside: root(5e8, 0) }, /disk/],
  'service-failed': [{ ...refused, inside: { listeners: [], ...service('nginx') } }, /Console/],
  'compose-service-exited': [{ ...refused, inside: { listeners: [], ...composed('exited') } }, /Restart cloud-db/],
  'compose-service-restarting': [{ inside: composed('restarting') }, /Restart cloud-db/],
  'compose-service-unhealthy': [{ page: { status: 502 }, inside: composed('unhealthy') }, /Restart cloud-db/],
  'service-needs-nesting': [{ inside: service('docker') }, /nesting/],
  'service-out-of-memory': [
    { inside: service('db', { log: ["Failed with result 'oom-kill'."] }) },
    /memory.* and reboot/,
  ],
  'service-needs-cpu-feature': [
    { vm: {}, page: { status: 502 }, inside: service('mongod', { signal: 4 }) },
    /x86-64-v3/,
  ],

  'cpu-limit': [{ vm: { cpulimit: '0.2', kvm: '0' }, load: { cpu: 0.1 } }, /Remove/],
  'disk-limit': [{ vm: { scsi0: 'local:d,mbps_wr=1' }, load: { diskwrite: mib, pressureiofull: 80 } }, /Remove/],
  'rate-limit': [{ ...net('ip=dhcp,rate=1'), load: { netin: mib } }, /Remove/],
  'container-memory-full': [{ load: { pressurememoryfull: 30, pressureiofull: 30, diskread: 9e7 } }, /memory/],
  'vm-memory-full': [swaps(512), /memory/],
  'vm-ballooned': [swaps(256), /memory/],
  'node-memory-full': [{ load: { pressurememoryfull: 9 }, nodeLoad: shortNode }],
  'node-arc-large': [{ nodeLoad: { ...shortNode, arcsize: 4e9 } }],
  'backup-running': [{ ...task('vzdump'), backupJobs: ['nightly'] }, /Limit/],
  'task-running': [task('qmclone'), /tasks/],
  'neighbor-disk-load': [{ ...waits, neighbors: [neighborWith({ diskwrite: 2e8 })] }, /Limit guest60/],
  'own-disk-load': [{ load: { pressureiofull: 40, diskwrite: 2e8 } }, /Console/],
  'pool-scanning': [{ ...waits, storage: { type: 'zfspool', pool: 'tank/data' }, scanningPools: ['tank'] }, /disks/],
  'storage-unhealthy': [{ ...waits, problems: [{ rule: 'disk-errors-logged', params: {} }] }, /disks/],
  'storage-slow': [
    { vm: {}, ...read(0), ...later({ blockstat: { scsi0: { wr_operations: 130, wr_total_time_ns: 3e10 } } }) },
    /Move/,
  ],
  'cores-busy': [{ vm: { kvm: '0' }, load: { cpu: 0.99 } }, /4/],
  'one-core-busy': [{ load: { cpu: 0.5 } }, /Console/],
  'task-cpu-load': [{ ...task('vzdump'), ...busyNode }, /tasks/],
  'node-cpu-full': [busyNode],
  'neighbor-cpu-load': [{ ...busyNode, neighbors: [neighborWith({ cpu: 0.9 })] }, /Limit guest60/],
  'node-cpu-hot': [{ overheatedAt: [now - 60] }],
  'link-slow': [link('eno1', { speedMbit: 100 })],
  'windows-cpu-host': [{ vm: { ostype: 'win11', cpu: 'host' } }, /x86-64-v3/],
  'cpu-type-old': [{ vm: { cpu: '' } }, /x86-64-v3/],
  'disk-emulated': [{ vm: { ide0: 'local:d' } }, /hardware/],
  'card-emulated': [{ vm: { net0: `rtl8139=${mac},bridge=vmbr0` } }, /virtio/i],
  'kvm-disabled': [{ vm: { kvm: '0' } }, /KVM/],

  'service-needs-feature': [
    {
      ct: { unprivileged: '1', features: 'nesting=1' },
      ...refused,
      inside: { listeners: [], ...service('docker', { log: ['unable to create session key'] }) },
    },
    /keyctl/,
  ],
  'service-denied-with-idmap': [
    {
      ct: { unprivileged: '1', 'lxc.idmap': 'u 107 1000 1' },
      ...refused,
      inside: { listeners: [], ...service('jellyfin', { log: ['/var/lib/jellyfin/db: Permission denied'] }) },
    },
    /Console/,
  ],
  'attachment-pending': [{ attachmentSources: { pending: { mp0: '/mnt/data,mp=/media' } } }, /Reboot/],
  'share-offline': [{ ...bound(), storage: { type: 'cifs', path: '/mnt/data' }, inside: {} }, /storage/],
  'share-silent': [bound({ files: { '/mnt/data': { type: 'hangs' } } })],
  'mount-stale': [bound({ files: { '/mnt/data': { type: 'stale' } }, node: { mounts: [mount('/mnt/data', 'nfs4')] } })],
  'source-not-mounted': [bound({ node: { mounts: [], fstab: [mount('/mnt/data', 'cifs')] } }), /Add the share/],
  'source-missing': [bound({ files: { '/mnt/data': { type: 'missing' } } }), /Choose/],
  'source-empty': [
    bound({ node: { mounts: [mount('/', 'ext4')] }, rights: { uid: 0, entries: 0 }, inside: { processes: [] } }),
    /Add the share/,
  ],
  'nested-mount-hidden': [bound({ node: { mounts: [mount('/mnt/data/films', 'zfs')] } }), /Add .mnt.data.films/],
  'mount-outdated': [bound({ files: { '/mnt/data': directory({ identity: '9:2' }) } }), /Reboot/],
  'not-mounted-inside': [{ ...inFstab(''), vm: {} }, /Console/],
  'share-needs-node': [inFstab('1'), /Add the share/],
  'mount-needs-feature': [inFstab(''), /cifs/],
  'mount-read-only': [bound({ line: '/mnt/data,mp=/media,ro=1' }), /hardware/],
  'source-read-only': [bound({ inside: tried({ write: 'Read-only file system' }) })],
  'source-full': [bound({ file: { freeBytes: 0 } })],
  'parent-closed': [bound({ rights: { ...closed, isReachable: false } }), /again/],
  'smb-wrong-owner': [bound({ type: 'cifs', rights: { canWrite: false } }), /again/],
  'smb-denied': [bound({ type: 'cifs', file: { uid: 107 }, inside: tried({ write: 'Permission denied' }) })],
  'nfs-denied': [bound({ type: 'nfs4', rights: closed })],
  'directory-wrong-owner': [bound({ rights: { canWrite: false } }), /Give it access/],
  'volume-wrong-owner': [bound({ line: 'local:100/vm-100-disk-1.raw,mp=/media', rights: closed }), /Console/],
  'entries-closed': [bound({ rights: { closedEntries: 2 } })],
  'subdirectories-unwritable': [bound({ rights: { unwritableDirectories: 2 } })],
  'sandbox-read-only': [
    bound({ rights: { sandbox: sandbox('read-only') }, inside: tried({ write: null }) }),
    /Console/,
  ],
  'sandbox-hides': [withDevice(render, { rights: { sandbox: sandbox('hidden') } }), /Console/],
  'test-file-left': [bound({ inside: tried({ write: null, remove: 'Permission denied' }) })],
  'access-failed': [bound({ inside: tried({ write: 'Input/output error' }) })],
  'device-missing': [withDevice(render, { files: { [render]: { type: 'missing' } } }), /Choose/],
  'device-taken': [
    { ...withStick({ id: '0627:0001' }), others: [other(60, { kind: 'qemu', config: { usb0: 'host=10c4:ea60' } })] },
    /guest60/,
  ],
  'device-outdated': [withDevice(render, { files: { [render]: deviceFile({ number: '226:129' }) } }), /Reboot/],
  'render-device-missing': [withDevice('/dev/dri/card0'), /GPU/],
  'device-not-allowed': [withDevice(render, { line: entry, file: { mode: 0o666 }, rights: closed }), /Give it access/],
  'device-wrong-owner': [withDevice(render, { rights: closed }), /Give it access/],
  'user-lacks-group': [withStick({}, closed), /Console/],
  'usb-ambiguous': [withStick({}, {}, [stick, { ...stick, usbpath: '2' }]), /Choose/],
  'device-not-inside': [withStick({ id: '0627:0001' }), /Reboot/],
  'device-without-driver': [withStick({ driver: null, files: [] }), /Console/],
}

test('every cause has a case', () => {
  expect(Object.keys(cases).toSorted()).toEqual(Object.keys(impacts).toSorted())
})

test.each(Object.entries(cases))('%s', (id, [situation, repair = /^$/]) => {
  const found = diagnoseSymptoms(factsOf(situation))
  expect(found.causes[0]?.id).toBe(id)
  expect(found.causes[0]?.repairs[0]?.label.en ?? '').toMatch(repair)
  expect(JSON.stringify(found)).not.toMatch(/undefined|NaN|\{\{/)
})

test.each([
  [['ffmpeg'], ['bash'], 'failed'],
  [['jellyfin'], ['exporter'], 'failed'],
  [[], [], 'failed'],
  [['exporter'], ['jellyfin'], 'ok'],
  [['python3'], ['node'], 'ok'],
])('with %j in a read-only sandbox and %j outside it, the write test is %s', (inside, outside, state) => {
  const rights = { sandbox: sandbox('read-only', inside, outside) }
  const { symptoms, causes } = diagnoseSymptoms(factsOf(bound({ rights, inside: tried({ write: null }) })))
  expect(symptoms.find(({ symptom }) => symptom === 'attachment')?.checks.at(-1)?.state).toBe(state)
  expect(JSON.stringify(causes[0])).toContain(`read-only for the program ${inside[0] ?? 'jellyfin'}`)
})
