import {
  parseBootStatus,
  parseCardAddresses,
  parseDiskLinks,
  parseMounts,
  parseZfsTable,
  reportOutput,
  type BootStatus,
  type Mount,
  type NodeDisk,
  type NodeReport,
  type ZfsDataset,
} from '@steward/pve-format'
import { findDevice, physicalDisksOf, type Device, type DeviceLinks } from './devices.ts'

/** What only a node's report says about its disks. It names them by serial number, so it outlasts a reboot. */
export type DiskReport = {
  /** null if they could not be read. */
  mounts: (Mount & { device: Device | null })[] | null
  /** The mount points in /etc/fstab. */
  expectedMounts: string[]
  /** The disks that /etc/fstab names, whether or not they are mounted. */
  fstabDisks: string[]
  /** Those of all ZFS pools, without snapshots. */
  datasets: ZfsDataset[]
  links: DeviceLinks
  boot: BootStatus | null
  /** The disks that had an EFI partition. About others, `boot` is out of date. */
  efiDisks: string[]
  /** A share or a Backup Server at one of these is on the node itself. */
  addresses: string[]
  /** The PCI addresses of the network cards, which may leave the node together with a disk controller. */
  cards: Record<string, string>
}

// A node can have hundreds of these, and none holds a storage or the source of a bind mount.
const isIrrelevant = ({ path }: Mount): boolean =>
  /^\/(?:proc|sys|dev|run|var\/lib\/lxcfs)\/|\/(?:sub|base)vol-\d+-disk-\d+$/.test(path)

/** `UUID=…`, `LABEL=…` and the like stand for links. */
const pathOfSource = (source: string): string =>
  source.replaceAll('"', '').replace(/^([A-Z]+)=/, (_, kind: string) => `/dev/disk/by-${kind.toLowerCase()}/`)

/** `rows` is the list of disks and partitions from the time of the report. */
export function diskReportOf(report: Pick<NodeReport, 'files' | 'outputs'>, rows: readonly NodeDisk[]): DiskReport {
  const disks = physicalDisksOf(rows)
  const mounts = parseMounts(reportOutput(report, 'findmnt') ?? '').filter((mount) => !isIrrelevant(mount))
  const links = [...parseDiskLinks(reportOutput(report, 'ls -l /dev/disk/by-*/') ?? '')].flatMap(([link, path]) => {
    const device = findDevice(disks, path)
    return device ? [[link, device] as const] : []
  })
  const fstab = report.files['/etc/fstab'] ?? ''
  return {
    mounts: mounts.length === 0 ? null : mounts.map((mount) => ({ ...mount, device: findDevice(disks, mount.source) })),
    expectedMounts: [...fstab.matchAll(/^[ \t]*[^#\s]\S*[ \t]+(\/\S+?)\/?\s/gm)].map(([, path = '']) =>
      path.replaceAll('\\040', ' '),
    ),
    fstabDisks: (fstab.match(/^[ \t]*[^#\s]\S*/gm) ?? []).flatMap(
      (source) => findDevice(disks, pathOfSource(source.trim()), Object.fromEntries(links))?.disk ?? [],
    ),
    datasets: parseZfsTable(reportOutput(report, 'zfs list') ?? ''),
    links: Object.fromEntries(links),
    boot: parseBootStatus(reportOutput(report, 'proxmox-boot-tool status') ?? ''),
    addresses: reportOutput(report, 'ip -details -statistics address')?.match(/(?<=\binet6? )[^/\s]+/g) ?? [],
    cards: parseCardAddresses(reportOutput(report, 'ip -details -statistics address') ?? ''),
    efiDisks: disks.filter(({ partitions }) => partitions.some(({ used }) => used === 'EFI')).map(({ id }) => id),
  }
}
