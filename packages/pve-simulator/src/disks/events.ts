import { nodeOf, type WorldEvent } from '../control/event-target.ts'
import { jsonFieldsOf, stringField, type JsonFields } from '../control/input.ts'
import { hash } from '../sim/random.ts'
import { UsageError } from '../usage-error.ts'
import { DiskSchema, ZfsSchema } from '../world/description-node.ts'
import { makeDisk } from './build.ts'
import { findDevice, partitionForZfs, type Disk, type Hardware, type Member, type Pool } from './model.ts'
import { setPoolState } from './storages.ts'

function diskOf({ disks }: Hardware, body: JsonFields): Disk {
  const disk = disks.find(({ given }) => given.serial === stringField(body, 'serial'))
  if (!disk) throw new UsageError('There is no disk with this serial number.')
  return disk
}

function poolOf({ pools }: Hardware, body: JsonFields): Pool {
  const pool = pools.find(({ name }) => name === stringField(body, 'pool'))
  if (!pool) throw new UsageError('There is no ZFS pool with this name.')
  return pool
}

function changeMembers(hardware: Hardware, disk: Disk, change: (member: Member) => Partial<Member>): void {
  for (const pool of hardware.pools) {
    pool.members = pool.members.map((member) =>
      findDevice(hardware, member.name)?.disk === disk ? { ...member, ...change(member) } : member,
    )
    const working = pool.members.filter(({ state }) => state === 'ONLINE').length
    if (working < pool.members.length) pool.health = working > 0 && pool.layout !== 'stripe' ? 'DEGRADED' : 'SUSPENDED'
  }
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
  // As if the disk had been replaced without proxmox-boot-tool. With `wholeDisk`, it has no boot partitions either.
  'boot-loader-remove': (world, body) => {
    const { hardware } = nodeOf(world, body)
    const disk = diskOf(hardware, body)
    for (const partition of disk.partitions)
      if (hardware.loaders.delete(partition.uuid ?? '')) partition.uuid = undefined
    if (body.wholeDisk === true) changeMembers(hardware, disk, () => ({ name: partitionForZfs(disk) }))
  },
  'zfs-errors-add': (world, body) => {
    const { hardware } = nodeOf(world, body)
    changeMembers(hardware, diskOf(hardware, body), () => ({ cksum: 12 }))
  },
  // As after the pool's disks were moved from another machine. With `exported`, PVE would import it by itself.
  'zfs-pool-lose': (world, body) => {
    const node = nodeOf(world, body)
    setPoolState(world, node, poolOf(node.hardware, body), body.exported === true ? 'exported' : 'foreign')
  },
  'zfs-pool-set': (world, body) => {
    const pool = poolOf(nodeOf(world, body).hardware, body)
    const { name, size, alloc } = pool
    Object.assign(pool, ZfsSchema.parse({ name, size, alloc, ...jsonFieldsOf(body.set) }))
  },
  // As after a reboot without the disk: its pool lists it by GUID.
  'disk-unplug': (world, body) => {
    const { hardware } = nodeOf(world, body)
    const disk = diskOf(hardware, body)
    changeMembers(hardware, disk, ({ name }) => ({
      name: `${hash(name)}${hash(disk.given.devpath)}`,
      state: 'UNAVAIL',
      msg: `was ${name}`,
    }))
    hardware.disks = hardware.disks.filter((other) => other !== disk)
  },
}
