/** Small worlds in which the node `attic` loses its boot disk. The cost of a harness case is the square of its steps. */
const node = 'attic'
const size = 500 * 1024 ** 3

const disk = (name: string, use: object) => ({ devpath: `/dev/${name}`, serial: name, size, ...use })
const storage = (id: string, type: string, content: string, more: object) => ({
  id,
  type,
  content,
  total: size,
  ...more,
})
const backup = (vmid: number, days: number, kind = 'qemu') => {
  const format = kind === 'qemu' ? 'vma.zst' : 'tar.zst'
  return {
    name: `backup/vzdump-${kind}-${vmid}-{time}.${format}`,
    content: 'backup',
    format,
    size: 1e9,
    vmid,
    age: days * 86_400,
  }
}

const plainNode = { name: node, repositories: { enterprise: true } }
const bootStorage = storage('local-lvm', 'lvmthin', 'images,rootdir', { config: { vgname: 'pve', thinpool: 'data' } })
const card = { iface: 'eno1', type: 'eth', active: 1, method: 'manual', priority: 3 }
const address = {
  method: 'static',
  address: '192.168.1.11',
  netmask: '24',
  cidr: '192.168.1.11/24',
  gateway: '192.168.1.1',
}
/** The installer's bridge lacks the MTU, so the rebuild changes the interface through which it reaches the node. */
const network = [
  card,
  { iface: 'vmbr0', type: 'bridge', active: 1, autostart: 1, priority: 4, bridge_ports: 'eno1', mtu: 1400, ...address },
]

export const guestPassword = 'hunter-two'

/** `web` has one of two disks left, `files` has survived, and `scratch` has no backup. */
export const nodeWithGuests = {
  nodes: [
    {
      ...plainNode,
      disks: [disk('sda', { used: 'LVM' }), disk('sdb', { mount: '/mnt/data' }), disk('sdc', { pool: 'tank' })],
      zfs: [{ name: 'tank', size, alloc: 1e9 }],
    },
  ],
  storages: [
    bootStorage,
    storage('data', 'dir', 'backup,images,rootdir', { path: '/mnt/data', volumes: [backup(100, 2), backup(100, 1)] }),
  ],
  guests: [
    { vmid: 100, node, name: 'web', config: { onboot: 1, scsi1: 'data:100/vm-100-disk-1.raw,size=8G' } },
    {
      vmid: 101,
      node,
      name: 'files',
      type: 'lxc',
      config: {
        rootfs: 'data:101/vm-101-disk-0.raw,size=8G',
        mp0: '/tank/films,mp=/films',
        description: 'Films: it’s all here\n',
      },
      lxc: ['lxc.idmap: u 1005 1005 1', `lxc.environment: PASSWORD=${guestPassword}`],
      snapshots: [{ name: 'before' }],
    },
    { vmid: 102, node, name: 'scratch' },
  ],
  access: { bare: true },
}

export const nodeWithNetwork = { nodes: [{ ...plainNode, network }], access: { bare: true } }

export const nodeWithSettings = {
  nodes: [{ name: node, repositories: { noSubscription: true } }],
  storages: [storage('local', 'dir', 'backup,snippets', { path: '/var/lib/vz' })],
  options: { keyboard: 'de' },
  mappings: { pci: [], usb: [{ id: 'zigbee', map: ['node=attic,id=1a86:55d4'] }] },
  access: {
    bare: true,
    users: [{ userid: 'mia@pve' }],
    acl: [{ path: '/', ugid: 'mia@pve', roleid: 'PVEAuditor' }],
    pools: [{ poolid: 'home', storages: ['local'] }],
  },
  jobs: [{ id: 'nightly', schedule: '02:30', storage: 'local', all: true }],
  firewalls: { datacenter: { options: { enable: 1 }, rules: [{ type: 'in', action: 'ACCEPT', enable: 1 }] } },
}

/** HA has no other node for `web`. */
export const clusterWithMember = {
  cluster: { name: 'house' },
  nodes: [
    { name: 'cellar', ip: '192.168.1.12' },
    { ...plainNode, ip: address.address, network },
    { name: 'shed', ip: '192.168.1.13' },
  ],
  storages: [
    bootStorage,
    storage('nas', 'nfs', 'backup', {
      config: { server: '192.168.1.5', export: '/volume1/pve' },
      volumes: [backup(100, 1, 'lxc')],
    }),
  ],
  guests: [{ vmid: 100, node, name: 'web', type: 'lxc' }],
  ha: {
    groups: [{ group: 'upstairs', nodes: node, restricted: 1 }],
    resources: [{ sid: 'ct:100', group: 'upstairs' }],
  },
  jobs: [{ id: 'nightly', schedule: '02:30', storage: 'nas', vmid: '100' }],
}

export const clusterWithPausedJobs = {
  ...clusterWithMember,
  jobs: clusterWithMember.jobs.map((job) => ({ ...job, enabled: false })),
  replications: [{ id: '100-0', guest: 100, source: node, target: 'shed', disable: true }],
}
