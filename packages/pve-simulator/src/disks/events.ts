import { nodeOf, type WorldEvent } from '../control/event-target.ts'
import { jsonFieldsOf, stringField, type JsonFields } from '../control/input.ts'
import { hash } from '../sim/random.ts'
import { UsageError } from '../usage-error.ts'
import { DiskSchema } from '../world/description-node.ts'
import { makeDisk } from './build.ts'
import { findDevice, type Disk, type Hardware } from './model.ts'

function diskOf({ disks }: Hardware, body: JsonFields): Disk {
  const disk = disks.find(({ given }) => given.serial === stringField(body, 'serial'))
  if (!disk) throw new UsageError('There is no disk with this serial number.')
  return disk
}

export const diskEvents: Readonly<Record<string, WorldEvent>> = {
  'disk-plug': (world, body) => {
    const { hardware, space } = nodeOf(world, body)
    const disk = makeDisk(DiskSchema.parse(body.disk))
    hardware.disks.push(disk)
    if (disk.group) space.groupFree.set(disk.group, disk.given.size)
  },
  'disk-set': (world, body) => {
    const disk = diskOf(nodeOf(world, body).hardware, body)
    disk.given = DiskSchema.parse({ ...disk.given, ...jsonFieldsOf(body.set) })
  },
  // As after a reboot without the disk: its pool lists it by GUID.
  'disk-unplug': (world, body) => {
    const { hardware } = nodeOf(world, body)
    const disk = diskOf(hardware, body)
    for (const pool of hardware.pools)
      for (const [index, { name }] of pool.members.entries()) {
        if (findDevice(hardware, name)?.disk !== disk) continue
        pool.members[index] = { name: `${hash(name)}${hash(pool.name)}`, state: 'UNAVAIL', msg: `was ${name}` }
        pool.health = pool.members.some(({ state }) => state === 'ONLINE') ? 'DEGRADED' : 'SUSPENDED'
      }
    hardware.disks = hardware.disks.filter((other) => other !== disk)
  },
}
