import type {
  DiskDescription,
  GuestDescription,
  NodeDescription,
  StorageDescription,
  VolumeDescription,
  TaskDescription,
} from '../../world/description.ts'

export const mib = 1024 ** 2
export const gib = 1024 ** 3
export const tib = 1024 ** 4
export const minute = 60
export const hour = 3600
export const day = 86400

export const homeDisks: DiskDescription[] = [
  {
    devpath: '/dev/nvme0n1',
    size: 512_110_190_592,
    model: 'Samsung SSD 980 500GB',
    serial: 'S64DNF0R512345',
    type: 'nvme',
    used: 'LVM',
    health: 'PASSED',
    wearout: 96,
  },
  {
    devpath: '/dev/sda',
    size: 4_000_787_030_016,
    model: 'WDC WD40EFPX-68C',
    serial: 'WD-WX12D3456789',
    type: 'hdd',
    used: 'ZFS',
    health: 'PASSED',
  },
]

/** A small node, as used at home. */
export function homeNode(name: string, more: Partial<NodeDescription> = {}): NodeDescription {
  return {
    name,
    cpus: 8,
    model: 'Intel(R) Core(TM) i5-10500T CPU @ 2.30GHz',
    memory: 32 * gib,
    root: 94 * gib,
    rootUsed: 21 * gib,
    disks: homeDisks,
    thinPools: [
      { lv: 'data', vg: 'pve', size: 350 * gib, used: 140 * gib, metadataSize: 3584 * mib, metadataUsed: 410 * mib },
    ],
    repositories: { noSubscription: true },
    ...more,
  }
}

/** The pending updates of each node at home, with a security fix and a new kernel. */
export const pendingUpdates: NonNullable<NodeDescription['updates']> = [
  {
    Package: 'pve-manager',
    Version: '9.3.2',
    OldVersion: '9.3.1',
    Title: 'Proxmox Virtual Environment Management Tools',
    changes: ['ui: show the state of replication jobs again', 'api: nodes: check the certificate of a proxied call'],
  },
  {
    Package: 'openssl',
    Version: '3.5.4-1~deb13u2',
    OldVersion: '3.5.4-1~deb13u1',
    Title: 'Secure Sockets Layer toolkit - cryptographic utility',
    Origin: 'Debian',
    changes: ['CVE-2026-31007 (out-of-bounds read while a certificate is checked)'],
    changed: '/etc/ssl/openssl.cnf',
  },
  {
    Package: 'proxmox-kernel-7.0.16-1-pve-signed',
    Version: '7.0.16-1',
    Title: 'Proxmox Kernel Image (signed)',
    changes: ['update sources to Ubuntu-7.0.0-31.31', 'fix CVE-2026-22110 in the bridge filter'],
  },
]

export const localStorageDescription = (more: Partial<StorageDescription> = {}): StorageDescription => ({
  id: 'local',
  type: 'dir',
  path: '/var/lib/vz',
  content: 'iso,vztmpl,backup,import,snippets',
  total: 94 * gib,
  used: 21 * gib,
  ...more,
})

export const localLvmStorage = (more: Partial<StorageDescription> = {}): StorageDescription => ({
  id: 'local-lvm',
  type: 'lvmthin',
  content: 'rootdir,images',
  total: 350 * gib,
  used: 140 * gib,
  config: {
    thinpool: 'data',
    vgname: 'pve',
  },
  ...more,
})

export const nasStorage = (more: Partial<StorageDescription> = {}): StorageDescription => ({
  id: 'nas',
  type: 'nfs',
  content: 'images,iso,backup,vztmpl,import',
  shared: true,
  total: 7 * tib,
  used: 3 * tib,
  config: {
    server: '192.168.1.5',
    export: '/volume1/pve',
    options: 'vers=4.2',
    'prune-backups': 'keep-daily=7,keep-weekly=4',
  },
  ...more,
})

interface Sized {
  readonly memory?: number
  readonly cores?: number
  readonly disk?: number
  readonly storage?: string
}

interface DiskPlace {
  readonly storage: string
  readonly file: 'qcow2' | 'raw'
  readonly isTemplate: boolean
}

function diskOf(vmid: number, { storage, file, isTemplate }: DiskPlace): string {
  const disk = `${isTemplate ? 'base' : 'vm'}-${vmid}-disk-0`
  return storage === 'nas' ? `nas:${vmid}/${disk}.${file}` : `${storage}:${disk}`
}

/** A well-configured VM: with guest agent, start at boot, and virtio devices. */
export function describeVm(
  place: [vmid: number, name: string, node: string],
  size: Sized = {},
  more: Partial<GuestDescription> = {},
): GuestDescription {
  const [vmid, name, node] = place
  const storage = size.storage ?? 'local-lvm'
  const volume = diskOf(vmid, { storage, file: 'qcow2', isTemplate: more.config?.['template'] === 1 })
  return {
    vmid,
    name,
    node,
    ...more,
    config: {
      agent: '1',
      cores: size.cores ?? 2,
      cpu: 'x86-64-v2-AES',
      memory: String(size.memory ?? 2048),
      onboot: 1,
      scsi0: `${volume},discard=on,iothread=1,size=${size.disk ?? 32}G,ssd=1`,
      ...more.config,
    },
  }
}

export function describeContainer(
  place: [vmid: number, name: string, node: string],
  size: Sized = {},
  more: Partial<GuestDescription> = {},
): GuestDescription {
  const [vmid, name, node] = place
  const storage = size.storage ?? 'local-lvm'
  const volume = diskOf(vmid, { storage, file: 'raw', isTemplate: more.config?.['template'] === 1 })
  return {
    vmid,
    name,
    node,
    type: 'lxc',
    ...more,
    config: {
      cores: size.cores ?? 1,
      memory: size.memory ?? 512,
      swap: 512,
      onboot: 1,
      unprivileged: 1,
      features: 'nesting=1',
      rootfs: `${volume},size=${size.disk ?? 8}G`,
      ...more.config,
    },
  }
}

/** Nightly backups of the last days, with their archives on the storage. */
export function nightlyBackupsOf(
  guests: readonly GuestDescription[],
  storage: string,
  days: number,
  newestAge = 9 * hour,
): { tasks: TaskDescription[]; volumes: NonNullable<StorageDescription['volumes']> } {
  const tasks: TaskDescription[] = []
  const volumes: NonNullable<StorageDescription['volumes']>[number][] = []
  const nodes = [...new Set(guests.map((guest) => guest.node))]
  for (let back = 0; back < days; back += 1) {
    const age = back * day + newestAge
    for (const node of nodes) {
      const here = guests.filter((guest) => guest.node === node)
      tasks.push({
        node,
        type: 'vzdump',
        age,
        duration: here.length * 95,
        log: here.flatMap((guest) => backupLog(guest)),
      })
    }
    for (const guest of guests) volumes.push(backupVolume(guest, storage, age))
  }
  return { tasks: tasks.toReversed(), volumes }
}

export function backupVolume(
  guest: GuestDescription,
  _storage: string,
  age: number,
): NonNullable<StorageDescription['volumes']>[number] {
  const type = guest.type ?? 'qemu'
  const name = `backup/vzdump-${type}-${guest.vmid}-{time}.${type === 'lxc' ? 'tar.zst' : 'vma.zst'}`
  return {
    name,
    content: 'backup',
    format: type === 'lxc' ? 'tar.zst' : 'vma.zst',
    size: (type === 'lxc' ? 820 : 6144) * mib,
    vmid: guest.vmid,
    age,
    notes: guest.name ?? '',
  }
}

/** A backup of a VM on Proxmox Backup Server, which is verified once a day. */
export function verifiedBackup(
  vmid: number,
  { age, state, key }: { age: number; state: 'ok' | 'failed'; key?: string },
): VolumeDescription {
  return {
    name: `backup/vm/${vmid}/{time}`,
    content: 'backup',
    format: 'pbs-vm',
    size: 6144 * mib,
    vmid,
    age,
    ...(key && { encrypted: key }),
    verification: { state, upid: 'UPID:attic:000002A1:0004C0DE:00000012:6A1B2C3D:verificationjob:home:root@pam:' },
  }
}

const backupLog = (guest: GuestDescription): string[] => [
  `INFO: Starting Backup of VM ${guest.vmid} (${guest.type ?? 'qemu'})`,
  `INFO: status = ${guest.run ?? 'running'}`,
  'INFO: backup mode: snapshot',
  'INFO: ionice priority: 7',
  `INFO: Finished Backup of VM ${guest.vmid} (00:01:31)`,
]
