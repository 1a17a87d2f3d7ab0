import type { NodeDisk, ZfsPoolDetails } from '@steward/pve-format'
import type { DiskSources } from '../layout.ts'
import { diskReportOf, type DiskReport } from '../report.ts'

type Vdev = NonNullable<ZfsPoolDetails['children']>[number]

const mib = 1024 ** 2
export const diskBytes = 1024 ** 4
export const bootParts = ['BIOS boot', 'EFI']
export const zfsParts = ['ZFS', 'ZFS reserved']

export const linkOf = (serial: string, partition?: number): string =>
  `/dev/disk/by-id/ata-MODEL_${serial}${partition ? `-part${partition}` : ''}`

/** The rows of `/dev/sdX`, whose serial number is that letter in upper case. A `*` marks a mounted partition. */
export function diskRows(letter: string, partitions: readonly string[] = [], more: Partial<NodeDisk> = {}): NodeDisk[] {
  const [devpath, serial] = [`/dev/sd${letter}`, more.serial ?? letter.toUpperCase()]
  return [
    {
      devpath,
      serial,
      size: diskBytes,
      type: 'hdd',
      by_id_link: linkOf(serial),
      ...(partitions.length > 0 && { used: 'partitions' }),
      ...more,
    },
    ...partitions.map((used, index) => ({
      devpath: `${devpath}${index + 1}`,
      parent: devpath,
      used: used.replace('*', ''),
      mounted: Number(used.endsWith('*')),
      size: /EFI|boot|reserved/.test(used) ? 512 * mib : diskBytes - 1024 * mib,
    })),
  ]
}

export const member = (serial: string, more: Partial<Vdev> = {}): Vdev => ({
  name: linkOf(serial, 1),
  state: 'ONLINE',
  ...more,
})
export const vdev = (name: string, ...children: Vdev[]): Vdev => ({ name, children })

export const zfsPool = (
  name: string,
  vdevs: Vdev[],
  more: Partial<DiskSources['pools'][number]> = {},
): DiskSources['pools'][number] => ({
  name,
  health: 'ONLINE',
  children: [vdev(name, ...vdevs)],
  ...more,
})

export const mirrorOf = (...members: Vdev[]): Vdev[] => [vdev('mirror-0', ...members)]

type ReportParts = { mounts?: string[]; links?: Record<string, string>; boot?: string; fstab?: string }

/** A mount is `PATH SOURCE TYPE`, and a link's name begins with its directory, such as `by-uuid/`. */
export function reportOf(
  rows: readonly NodeDisk[],
  { mounts = [], links = {}, boot = '', fstab = '' }: ReportParts,
): DiskReport {
  const outputs = {
    findmnt: ['TARGET SOURCE FSTYPE', ...mounts]
      .map((line) => `${line.replace(/\S+/, (path) => path.padEnd(30))} rw`)
      .join('\n'),
    'ls -l /dev/disk/by-*/': Object.entries(links)
      .map(([link, device]) => `/dev/disk/${link.replace('/', '/:\nl ')} -> ../../${device}`)
      .join('\n'),
    'proxmox-boot-tool status': boot,
  }
  return diskReportOf({ files: { '/etc/fstab': fstab }, outputs }, rows)
}

export const rootMounts = ['/ /dev/mapper/pve-root ext4', '/tank tank zfs']
const disks = [...diskRows('a', [...bootParts, 'LVM']), ...diskRows('b', zfsParts), ...diskRows('c', zfsParts)]

/** PVE on A, and the mirror `tank` on B and C. */
export const usualNode: DiskSources = {
  node: 'alder',
  disks,
  groups: [{ name: 'pve', size: diskBytes, free: 0, children: [{ name: '/dev/sda3' }] }],
  pools: [zfsPool('tank', mirrorOf(member('B'), member('C')))],
  mountUnits: [],
  storages: [
    { storage: 'local', type: 'dir', path: '/var/lib/vz', content: 'backup' },
    { storage: 'fast', type: 'lvmthin', vgname: 'pve', thinpool: 'data' },
    { storage: 'tank', type: 'zfspool', pool: 'tank/guests' },
    { storage: 'nas', type: 'nfs', server: '192.0.2.9', content: 'backup' },
  ],
  report: reportOf(disks, { mounts: rootMounts }),
}

/** PVE on a mirror of A and B. `loaders` are on their EFI partitions, in this order. */
export function mirroredNode(loaders = ['uefi', 'uefi'], secondParts = [...bootParts, 'ZFS']): DiskSources {
  const rows = [...diskRows('a', [...bootParts, 'ZFS']), ...diskRows('b', secondParts)]
  const members = [linkOf('A', 3), linkOf('B', secondParts.indexOf('ZFS') + 1)].map((name) => ({
    name,
    state: 'ONLINE',
  }))
  const report = reportOf(rows, {
    mounts: ['/ rpool/ROOT/pve-1 zfs'],
    links: Object.fromEntries(loaders.map((_, index) => [`by-uuid/0000-000${index}`, `sd${'ab'[index]}2`])),
    boot: [
      'System currently booted with uefi',
      ...loaders.map((loader, index) => `0000-000${index} is configured with: ${loader} (versions: 6.8)`),
    ].join('\n'),
  })
  return {
    ...usualNode,
    disks: rows,
    groups: [],
    pools: [zfsPool('rpool', mirrorOf(...members))],
    storages: [],
    report,
  }
}
