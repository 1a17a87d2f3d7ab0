import { getOwnProperty, type NodeDisk } from '@steward/pve-format'

/** `used` is PVE's word for the content, such as `EFI`, `LVM` or `ext4`. */
export type Partition = { number: number; devpath: string; sizeBytes: number; used: string | null; isMounted: boolean }

export type PhysicalDisk = {
  /** Its serial number. A disk without one of its own has its device path, which can change at a reboot. */
  id: string
  serial: string | null
  devpath: string
  /** Its link in /dev/disk/by-id. */
  byId: string | null
  wwn: string | null
  model: string | null
  type: string | null
  sizeBytes: number
  /** null if PVE sees neither partitions nor content. A guest may use it all the same. */
  used: string | null
  isMounted: boolean
  isCeph: boolean
  partitions: Partition[]
}

/** A disk by its `id`, or one of its partitions. */
export type Device = { disk: string; partition: number | null }
/** By the path of each link in /dev/disk. */
export type DeviceLinks = Readonly<Record<string, Device>>

const known = (text: string | undefined): string | null => (text && text !== 'unknown' ? text : null)

const partitionOf = ({ devpath, size = 0, used, mounted }: NodeDisk): Partition => ({
  number: Number(/\d+$/.exec(devpath)?.[0] ?? 0),
  devpath,
  sizeBytes: size,
  used: used ?? null,
  isMounted: Boolean(mounted),
})

/** The disks in PVE's list, which must include partitions. */
export function physicalDisksOf(rows: readonly NodeDisk[]): PhysicalDisk[] {
  const whole = rows.filter(({ parent }) => parent === undefined)
  return whole.map((row) => {
    // Some USB enclosures give all their disks the same serial number.
    const isUnique = whole.filter((other) => other.serial === row.serial).length === 1
    const serial = isUnique ? known(row.serial) : null
    return {
      id: serial ?? row.devpath,
      serial,
      devpath: row.devpath,
      byId: row.by_id_link ?? null,
      wwn: known(row.wwn),
      model: known(row.model)?.replaceAll('_', ' ') ?? null,
      type: known(row.type),
      sizeBytes: row.size ?? 0,
      used: row.used ?? null,
      isMounted: Boolean(row.mounted),
      isCeph: (row.osdid ?? -1) >= 0,
      partitions: rows
        .filter(({ parent }) => parent === row.devpath)
        .map(partitionOf)
        .toSorted((a, b) => a.number - b.number),
    }
  })
}

/** udev gives a disk several links, of which PVE lists one at most. */
function isLinkOf({ byId, serial, wwn }: PhysicalDisk, link: string): boolean {
  if (link === byId || (wwn !== null && link.endsWith(wwn.replace(/^0x/, '')))) return true
  const names = [link, link.replace(/(?:_\d+|-\d+:\d+)$/, '')]
  return serial !== null && names.some((name) => name.endsWith(`_${serial}`) || name.endsWith(`-${serial}`))
}

/** The device behind a path in /dev; null if it is not known. */
export function findDevice(disks: readonly PhysicalDisk[], path: string, links: DeviceLinks = {}): Device | null {
  for (const { id, devpath, partitions } of disks) {
    const partition = partitions.find((candidate) => candidate.devpath === path)
    if (partition || devpath === path) return { disk: id, partition: partition?.number ?? null }
  }
  const [, link, number] = /^(\/dev\/disk\/by-id\/.+?)(?:-part(\d+))?$/.exec(path) ?? []
  const [match, second] = link === undefined ? [] : disks.filter((disk) => isLinkOf(disk, link))
  if (match && !second) return { disk: match.id, partition: number === undefined ? null : Number(number) }
  const linked = getOwnProperty(links, path)
  return linked && disks.some(({ id }) => id === linked.disk) ? linked : null
}

/** Its partitions, or else the whole disk. */
export const contentsOf = (disk: PhysicalDisk): (Device & Pick<Partition, 'used' | 'isMounted'>)[] =>
  disk.partitions.length === 0
    ? [{ disk: disk.id, partition: null, used: disk.used, isMounted: disk.isMounted }]
    : disk.partitions.map(({ number, used, isMounted }) => ({ disk: disk.id, partition: number, used, isMounted }))

export const isSameDevice = (one: Device | null, other: Device): boolean =>
  one?.disk === other.disk && one.partition === other.partition

export const isBootPartition = ({ used }: Pick<Partition, 'used'>): boolean => used === 'EFI' || used === 'BIOS boot'
