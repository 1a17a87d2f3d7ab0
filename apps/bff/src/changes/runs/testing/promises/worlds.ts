import type { SeededRandom } from './draw.ts'
import { oddNames, renamed } from './names.ts'

/**
 * Random clusters like those of real users: storages of several types and contents, guests with snapshots, devices, HA,
 * replication, ZFS, Ceph, a backup server, VNets, bonds, several network cards and addresses, templates with linked
 * clones, and a user with some permissions.
 */
export type RandomWorld = {
  pve: string
  /** The user who makes the changes. */
  user: string
  /** In the simulator's format (packages/pve-simulator/src/world/description.ts). */
  world: { nodes: { name: string }[]; guests: RandomGuest[]; storages: RandomStorage[]; [part: string]: unknown }
}

type Config = Record<string, string | number>
type RandomGuest = { vmid: number; type: 'qemu' | 'lxc'; node: string; config: Config; [part: string]: unknown }
type RandomStorage = { id: string; type: string; content: string; shared?: boolean; [part: string]: unknown }

const gib = 1024 ** 3

const local = (draw: SeededRandom): RandomStorage => ({
  id: 'local',
  type: 'dir',
  path: '/var/lib/vz',
  content: draw.one(['iso,vztmpl,backup', 'iso,vztmpl,backup,import,snippets', 'iso,vztmpl,backup,images,rootdir']),
  total: 94 * gib,
  used: draw.one([20, 20, 88]) * gib,
  volumes: files,
})

const files = [
  { name: 'iso/debian-13.1.0-amd64-netinst.iso', content: 'iso', format: 'iso', size: 0.8 * gib },
  { name: 'vztmpl/debian-13-standard_13.1-2_amd64.tar.zst', content: 'vztmpl', format: 'tzst', size: 0.1 * gib },
]

const others: readonly ((draw: SeededRandom) => RandomStorage)[] = [
  () => ({
    id: 'thinone',
    type: 'lvmthin',
    content: 'images,rootdir',
    total: 350 * gib,
    used: 140 * gib,
    config: { thinpool: 'data', vgname: 'pve' },
  }),
  (draw) => ({
    id: 'zfsone',
    type: 'zfspool',
    content: 'images,rootdir',
    total: 900 * gib,
    used: 300 * gib,
    config: { pool: 'tank', ...(draw.chance(0.5) && { sparse: 1 }) },
    ...(draw.chance(0.3) && { foreignSnapshotsEvery: 3600 }),
  }),
  () => ({
    id: 'thickone',
    type: 'lvm',
    content: 'images,rootdir',
    total: 500 * gib,
    used: 100 * gib,
    config: { vgname: 'thick' },
  }),
  (draw) => ({
    id: 'nasone',
    type: draw.one(['nfs', 'cifs']),
    content: draw.one(['images,iso,backup', 'images,rootdir,iso,backup,vztmpl,import', 'backup']),
    shared: true,
    total: 7000 * gib,
    used: draw.one([3000, 3000, 6999.95]) * gib,
    config: { server: '192.168.1.5', 'prune-backups': draw.one(['keep-all=1', 'keep-last=2', 'keep-daily=7']) },
  }),
  () => ({
    id: 'cephone',
    type: 'rbd',
    content: 'images,rootdir',
    shared: true,
    total: 2000 * gib,
    used: 700 * gib,
    config: { pool: 'vms' },
  }),
]

const accepts = ({ content }: RandomStorage, what: string) => content.split(',').includes(what)
const isFolder = ({ type }: RandomStorage) => ['dir', 'nfs', 'cifs', 'btrfs'].includes(type)

/** The name of a volume on this type of storage. */
function volume(storage: RandomStorage, vmid: number, { at, format }: { at: number; format: string }): string {
  const name = `vm-${vmid}-disk-${at}`
  if (storage.type === 'zfspool' && format === 'subvol') return `${storage.id}:subvol-${vmid}-disk-${at}`
  return isFolder(storage) ? `${storage.id}:${vmid}/${name}.${format}` : `${storage.id}:${name}`
}

/** By default, the simulator derives these from the guest's name. */
const steady = { memoryUse: 0.5, diskUsed: 0.5, uptime: 3600 }

const address = (vmid: number) => `192.168.1.${vmid % 250}`

function machine(
  draw: SeededRandom,
  place: { vmid: number; node: string; storages: readonly RandomStorage[] },
): RandomGuest {
  const { vmid, node, storages } = place
  const onImages = storages.filter((storage) => accepts(storage, 'images'))
  const format = () => draw.one(['qcow2', 'qcow2', 'raw'])
  const disk = (at: number) => volume(draw.one(onImages), vmid, { at, format: format() })
  const hasCloudInit = draw.chance(0.4)
  const isTemplate = draw.chance(0.2)
  const isUefi = draw.chance(0.25)
  const config: Config = {
    cores: draw.one([1, 2, 4]),
    memory: draw.one([512, 2048, 4096]),
    scsihw: draw.one(['virtio-scsi-single', 'virtio-scsi-pci', 'lsi']),
    agent: draw.one(['0', '1', 'enabled=1', 'enabled=1,fstrim_cloned_disks=1']),
    scsi0: `${disk(0)},size=${draw.one([4, 32])}G${draw.one(['', ',iothread=1', ',discard=on,ssd=1', ',backup=0'])}`,
    net0: `virtio=BC:24:11:00:${hex(vmid)}:00,bridge=vmbr0${draw.one(['', ',firewall=1', ',tag=20', ',link_down=1'])}`,
    ...(draw.chance(0.3) && { [draw.one(['virtio1', 'sata1', 'scsi1'])]: `${disk(1)},size=8G` }),
    ...(draw.chance(0.3) && {
      net1: `e1000=BC:24:11:00:${hex(vmid)}:01,bridge=${draw.one(['vmbr0', 'vmbr1', 'vmbr1,tag=30', 'vmbr2,tag=30', 'vnetone'])}`,
    }),
    ...(isUefi && { bios: 'ovmf', efidisk0: `${disk(2)},efitype=4m,pre-enrolled-keys=1,size=4M` }),
    ...(draw.chance(0.25) && {
      ide2: draw.one([
        'none,media=cdrom',
        'local:iso/debian-13.1.0-amd64-netinst.iso,media=cdrom,size=784M',
        'local:iso/gone.iso,media=cdrom',
      ]),
    }),
    ...(hasCloudInit && {
      ide0: `${volume(draw.one(onImages), vmid, { at: 9, format: 'qcow2' }).replace('disk-9', 'cloudinit')},media=cdrom`,
      ipconfig0: draw.one([
        'ip=dhcp',
        `ip=${address(vmid)}/24,gw=192.168.1.1`,
        `ip=dhcp,ip6=2001:db8::${vmid}/64,gw6=fe80::1`,
        `ip6=auto`,
      ]),
      ciuser: 'lena',
    }),
    ...(!isTemplate && draw.chance(0.1) && { hostpci0: '0000:01:00.0' }),
    ...(!isTemplate && draw.chance(0.1) && { usb0: 'host=10c4:ea60' }),
    ...(!isTemplate && draw.chance(0.1) && { scsi2: `/dev/disk/by-id/ata-DISK_${vmid},backup=0,size=1000G` }),
    ...(isUefi &&
      draw.chance(0.5) && {
        ostype: 'win11',
        tpmstate0: `${volume(draw.one(onImages), vmid, { at: 3, format: 'raw' })},size=4M,version=v2.0`,
      }),
    // As PVE 6 wrote it.
    ...(draw.chance(0.15) && { boot: 'cdn', bootdisk: 'scsi0' }),
    ...(draw.chance(0.1) && { protection: 1 }),
    ...(draw.chance(0.3) && { onboot: 1 }),
    ...(draw.chance(0.2) && { tags: draw.one(['tagone', 'tagone;tagtwo']) }),
    ...(draw.chance(0.2) && { description: draw.one(['Kept by Lena', '# Title\n\n* a 100 % list']) }),
    ...(isTemplate && { template: 1 }),
  }
  const asBase = (text: string | number) =>
    isTemplate && typeof text === 'string' ? text.replace(/vm-(\d+-disk-[0-8])/, 'base-$1') : text
  return {
    vmid,
    type: 'qemu',
    node,
    name: `guest${vmid}`,
    run: isTemplate ? 'stopped' : draw.one(['running', 'running', 'stopped']),
    agent: draw.one(['alive', 'dead']),
    ...steady,
    config: Object.fromEntries(Object.entries(config).map(([key, value]) => [key, asBase(value)])),
  }
}

function container(
  draw: SeededRandom,
  place: { vmid: number; node: string; storages: readonly RandomStorage[] },
): RandomGuest {
  const { vmid, node, storages } = place
  const onRoots = storages.filter((storage) => accepts(storage, 'rootdir'))
  const disk = (at: number) => {
    const storage = draw.one(onRoots)
    return volume(storage, vmid, { at, format: storage.type === 'zfspool' ? 'subvol' : 'raw' })
  }
  const isTemplate = draw.chance(0.15)
  const config: Config = {
    hostname: `guest${vmid}`,
    ostype: 'debian',
    arch: 'amd64',
    cores: draw.one([1, 2]),
    memory: draw.one([256, 512]),
    swap: 512,
    rootfs: `${disk(0)},size=8G`,
    net0: `name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:${hex(vmid)}:00,type=veth,${draw.one(['ip=dhcp', `ip=${address(vmid)}/24,gw=192.168.1.1`, `ip=dhcp,ip6=2001:db8::${vmid}/64`])}`,
    ...(draw.chance(0.7) && { unprivileged: 1 }),
    ...(draw.chance(0.3) && { features: 'nesting=1' }),
    ...(!isTemplate && draw.chance(0.25) && { mp0: `${disk(1)},mp=/srv/data,size=4G${draw.one(['', ',backup=1'])}` }),
    ...(!isTemplate && draw.chance(0.15) && { mp1: '/mnt/media,mp=/media' }),
    ...(!isTemplate && draw.chance(0.1) && { dev0: '/dev/dri/renderD128,gid=104' }),
    ...(draw.chance(0.2) && { description: "<div align='center'><h2>App</h2></div>", tags: 'tagone' }),
    ...(draw.chance(0.3) && { onboot: 1 }),
    ...(isTemplate && { template: 1 }),
  }
  const asBase = (text: string | number) =>
    isTemplate && typeof text === 'string'
      ? text.replace(/(?:vm|subvol)-(\d+-disk-[0-8])/, (all, rest: string) =>
          all.startsWith('subvol') ? `basevol-${rest}` : `base-${rest}`,
        )
      : text
  return {
    vmid,
    type: 'lxc',
    node,
    run: isTemplate ? 'stopped' : draw.one(['running', 'stopped']),
    ...steady,
    ...(draw.chance(0.2) && { lxc: ['lxc.cgroup2.devices.allow: c 10:200 rwm', 'lxc.cap.drop:'] }),
    config: Object.fromEntries(Object.entries(config).map(([key, value]) => [key, asBase(value)])),
  }
}

const hex = (vmid: number) => (vmid % 256).toString(16).padStart(2, '0').toUpperCase()

/** One bridge with a port, one without, and on some nodes one that is VLAN-aware. */
const network = (draw: SeededRandom, at: number, isBonded = draw.chance(0.3)) => [
  { iface: 'nic0', type: 'eth', active: 1, exists: 1, priority: 3 },
  ...(isBonded
    ? [
        { iface: 'nic1', type: 'eth', active: 1, exists: 1, priority: 3 },
        {
          iface: 'bond0',
          type: 'bond',
          active: 1,
          autostart: 1,
          priority: 3,
          slaves: 'nic0 nic1',
          bond_mode: '802.3ad',
        },
      ]
    : []),
  {
    iface: 'vmbr0',
    type: 'bridge',
    active: 1,
    autostart: 1,
    priority: 4,
    method: 'static',
    cidr: `192.168.1.${11 + at}/24`,
    gateway: '192.168.1.1',
    bridge_ports: isBonded ? 'bond0' : 'nic0',
    ...(isBonded && { bridge_vlan_aware: 1, bridge_vids: '2-4094' }),
  },
  {
    iface: 'vmbr1',
    type: 'bridge',
    active: 1,
    autostart: 1,
    priority: 5,
    bridge_ports: '',
    ...(draw.chance(0.3) ? { families: '' } : { method: 'manual' }),
  },
  ...(draw.chance(0.7)
    ? [
        {
          iface: 'vmbr2',
          type: 'bridge',
          active: 1,
          autostart: 1,
          priority: 6,
          method: 'manual',
          bridge_ports: '',
          bridge_vlan_aware: 1,
        },
      ]
    : []),
]

/** A snapshot exists only where PVE could have taken one. */
function withSnapshots(draw: SeededRandom, guest: RandomGuest, storages: readonly RandomStorage[]): RandomGuest {
  if (guest.config.template === 1 || !draw.chance(0.3)) return guest
  const lines = Object.entries(guest.config).filter(
    ([key, value]) =>
      /^(scsi|virtio|sata|ide|efidisk|tpmstate|rootfs|mp)\d*$/.test(key) && !String(value).includes('media=cdrom'),
  )
  const fits = lines.every(([, value]) => {
    const [id = ''] = String(value).split(':')
    const type = storages.find((storage) => storage.id === id)?.type ?? ''
    return ['lvmthin', 'zfspool', 'rbd'].includes(type) || (guest.type === 'qemu' && /\.qcow2/.test(String(value)))
  })
  if (!fits) return guest
  const names = draw.one([['snapone'], ['snapone', 'snaptwo']])
  return {
    ...guest,
    snapshots: names.map((name, at) => ({ name, age: 86_400 * (3 - at), ...(at > 0 && { parent: names[at - 1] }) })),
  }
}

/**
 * With a VM's backup for each VMID; under that of a container, it is a former guest's. The server may be disabled, as
 * by users whose server sleeps by day.
 */
const backupServer = (draw: SeededRandom, guests: readonly RandomGuest[]): RandomStorage => ({
  id: 'serverone',
  type: 'pbs',
  content: 'backup',
  shared: true,
  total: 7000 * gib,
  disabled: draw.chance(0.3),
  config: { server: '192.168.1.6', datastore: 'home' },
  volumes: guests.map(({ vmid, type }) => ({
    name: `backup/vm/${vmid}/2026-01-01T02:00:00Z`,
    content: 'backup',
    format: 'pbs-vm',
    size: 6 * gib,
    vmid,
    age: 9 * 3600,
    verification: {
      state: type === 'qemu' ? draw.one(['ok', 'ok', 'failed']) : 'ok',
      upid: 'UPID:attic:000002A1:0004C0DE:00000012:6A1B2C3D:verificationjob:home:root@pam:',
    },
  })),
})

/** PVE replicates only guests whose volumes are all on ZFS. */
function replications(draw: SeededRandom, guests: readonly RandomGuest[], nodes: readonly string[]): object[] {
  const isOnZfs = ({ config }: RandomGuest) =>
    Object.values(config).every((line) => !/^(?!zfsone:)\w+:.*(?:-disk-|cloudinit)|^\/(?!dev\/dri)/.test(String(line)))
  return guests.filter(isOnZfs).flatMap(({ vmid, node }) => {
    const target = nodes.find((name) => name !== node)
    return target && draw.chance(0.7) ? [{ id: `${vmid}-0`, guest: vmid, source: node, target, lastSyncAge: 240 }] : []
  })
}

/** Ceph on all nodes, at times with an OSD that is down. */
const ceph = (draw: SeededRandom, nodes: readonly string[]) => ({
  health: 'HEALTH_OK',
  hosts: nodes.map((node, at) => ({ node, osds: 2, monitor: true, osdsDown: at === 0 && draw.chance(0.25) ? 1 : 0 })),
})

const grants: readonly { path: string; roleid: string }[] = [
  { path: '/vms', roleid: 'PVEVMAdmin' },
  { path: '/storage', roleid: 'PVEDatastoreUser' },
  { path: '/storage', roleid: 'PVEDatastoreAdmin' },
  { path: '/sdn', roleid: 'PVESDNUser' },
  { path: '/sdn/zones/zoneone', roleid: 'PVESDNUser' },
  { path: '/nodes', roleid: 'PVESysAdmin' },
  { path: '/pool/poolone', roleid: 'PVEAdmin' },
]

export const randomWorld = (draw: SeededRandom): RandomWorld => renamed(plainWorld(draw), oddNames(draw))

const user = 'userone@office'

/** A world with the plain names of names.ts. */
export function plainWorld(draw: SeededRandom): RandomWorld {
  const pve = draw.one(['9.3', '9.2', '9.1', '8.4'])
  const names = ['ash', 'beech', 'chestnut'].slice(0, draw.one([1, 2, 3, 3]))
  const isCluster = names.length > 1
  const storages = [local(draw), ...others.filter(() => draw.chance(0.55)).map((make) => make(draw))]
  if (!storages.some((storage) => accepts(storage, 'images') && accepts(storage, 'rootdir')))
    storages.push(others[0]!(draw))
  const guests = Array.from({ length: draw.one([2, 4, 6]) }, (_, at) => {
    const place = { vmid: 101 + at, node: draw.one(names), storages }
    return withSnapshots(draw, draw.chance(0.65) ? machine(draw, place) : container(draw, place), storages)
  })
  const has = (kind: string) => storages.some(({ type }) => type === kind)
  if (draw.chance(0.4)) storages.push(backupServer(draw, guests))
  const isRoot = draw.chance(0.6)
  const managed = isCluster && draw.chance(0.3) ? guests.filter(({ config }) => config.template !== 1).slice(0, 1) : []
  return {
    pve,
    user: isRoot ? 'root@pam' : user,
    world: {
      ...(isCluster && {
        cluster: {
          name: 'clusterone',
          ringnumbers: draw.chance(0.2),
          ...(names.length === 2 && draw.chance(0.5) && { qdevice: { host: '192.168.1.5:5403' } }),
        },
      }),
      nodes: names.map((name, at) => ({
        name,
        network: network(draw, at),
        cpus: 8,
        memory: 32 * gib,
        ...(has('zfspool') && { arc: 8 * gib, zfs: [{ name: 'tank', size: 930 * gib, alloc: 300 * gib }] }),
        root: 94 * gib,
        rootUsed: 20 * gib,
        uptime: 86_400,
      })),
      storages,
      guests,
      vnets: [{ vnet: 'vnetone', zone: 'zoneone', tag: 20 }],
      ...(has('rbd') && names.length === 3 && { ceph: ceph(draw, names) }),
      replications: replications(draw, guests, names),
      ha: {
        resources: managed.map(({ vmid, type, run }) => ({
          sid: `${type === 'lxc' ? 'ct' : 'vm'}:${vmid}`,
          state: run === 'running' ? 'started' : 'stopped',
        })),
      },
      access: {
        directories: [{ realm: 'office', type: 'ad' }],
        users: [{ userid: user, password: 'steward-demo' }],
        pools: [{ poolid: 'poolone', guests: guests.filter(() => draw.chance(0.4)).map(({ vmid }) => vmid) }],
        acl: grants
          .filter(() => draw.chance(0.6))
          .flatMap(({ path, roleid }) => [
            { path, ugid: user, roleid },
            { path, ugid: user, roleid: 'PVEAuditor' },
          ]),
      },
    },
  }
}
