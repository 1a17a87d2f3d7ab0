import type { GuestFileSystem } from '../../../reader/application-reports.ts'

/** A block device of a VM, as `/sys/class/block` describes it. */
type Device = { name: string; path: string; parts: string[]; mapperName: string; model: string; drive: string }

function readDevice(line: string): Device {
  const [path = '', parts = '', mapperName = '', model = '', drive = ''] = line.split('\t')
  const name = path.split('/').at(-1) ?? ''
  return { name, path, parts: parts.split(' ').filter(Boolean), mapperName, model, drive }
}

const isEmulated = (disk: Device) => /^vd[a-z]+$/.test(disk.name) || disk.model.startsWith('QEMU HARDDISK')

/** PVE gives a SCSI disk its key as an ID, and virtio0 to virtio5 the PCI slots 0a to 0f (QemuServer/PCI.pm). */
function keyOf(disk: Device): string | undefined {
  const slot = /\/0000:(?:00|06):0([a-f])\.0\/virtio\d+\/block\//.exec(disk.path)?.[1]
  return slot ? `virtio${Number.parseInt(slot, 16) - 10}` : /^drive-(scsi\d+)$/.exec(disk.drive)?.[1]
}

/** These name a pool, or only one of their devices. */
const pooledTypes = new Set(['zfs', 'btrfs', 'bcachefs'])

type Placement = Pick<GuestFileSystem, 'isOnVirtualDisk' | 'disks'>

/** Finds the disks that hold a file system, through partitions, LVM, RAID and encryption. */
export function readDisks(lines: readonly string[] = []): (type: string, source: string) => Placement {
  const devices = lines.slice(0, 500).map(readDevice)
  const byName = new Map(devices.map((device) => [device.name, device]))
  const below = (device: Device) =>
    [...device.parts, device.path.split('/').at(-2) ?? ''].flatMap((name) => byName.get(name) ?? [])
  function disksOf(tops: Device[]): Device[] {
    const reached = new Set(tops)
    for (const device of reached) for (const part of below(device)) reached.add(part)
    return [...reached].filter((device) => below(device).length === 0)
  }
  const all = disksOf(devices).filter(({ name }) => !/^(?:loop|zd)\d/.test(name))

  return (type, source) => {
    const named = devices.filter((one) => source === `/dev/${one.name}` || source === `/dev/mapper/${one.mapperName}`)
    const own = disksOf(named)
    if (own.some(({ name }) => /^(?:loop|zd)\d/.test(name))) return { isOnVirtualDisk: null }
    if (!own.every(isEmulated)) return { isOnVirtualDisk: false }
    const isExact = own.length > 0 && !pooledTypes.has(type)
    const isLocal = pooledTypes.has(type) || /^\/dev\/(?:root$|disk\/)/.test(source)
    const disks = isExact ? own : isLocal ? all : []
    if (disks.length === 0 || !disks.every(isEmulated)) return { isOnVirtualDisk: null }
    const keys = disks.flatMap((disk) => keyOf(disk) ?? [])
    const areKnown = keys.length === disks.length && (isExact || disks.length === 1)
    return { isOnVirtualDisk: true, ...(areKnown && { disks: keys }) }
  }
}
