import { forgetDataDisks, isOnBootDisk, poolOfStorage } from '../disks/storages.ts'
import { pinBackupConfigs } from '../guests/backup-config.ts'
import { eraseJournal } from '../journal/events.ts'
import { allocatedDrives, type Guest } from '../world/guest.ts'
import type { Node } from '../world/node.ts'
import { isOnNode, type Storage, type Volume } from '../world/storage.ts'
import type { World } from '../world/world.ts'

/** The installer creates these, also in a world that describes no disks. */
export const isDefaultStorage = ({ id }: Storage): boolean => /^local(-lvm|-zfs|-btrfs)?$/.test(id)

/** Disks normally exist only as lines of their guest's configuration. */
export function keepDisksAsVolumes(world: World, guest: Guest, isKept: (storage: Storage) => boolean): void {
  for (const drive of allocatedDrives(guest)) {
    const storage = world.storages.get(drive.storage ?? '')
    const name = drive.volid.slice(drive.volid.indexOf(':') + 1)
    if (!storage || name.startsWith('iso/') || !isKept(storage)) continue
    const volume: Volume = {
      name,
      content: guest.type === 'lxc' ? 'rootdir' : 'images',
      format: name.endsWith('.qcow2') ? 'qcow2' : 'raw',
      size: drive.size || 4 * 1024 ** 2,
      vmid: guest.vmid,
      ctime: Math.floor(guest.createdAt / 1e3),
      ...(!storage.shared && { node: guest.node }),
    }
    storage.volumes = [...storage.volumes.filter((other) => other.name !== name), volume]
  }
}

/** Everything on the boot disk is gone; volumes on other disks and on shares stay. */
export function eraseBootDisk(world: World, node: Node): void {
  const lost = [...world.storages.values()].filter(
    (item) => isOnNode(item, node.name) && (isDefaultStorage(item) || isOnBootDisk(node, item)),
  )
  for (const guest of world.guestsOn(node.name)) {
    pinBackupConfigs(world, guest.vmid)
    const isHit = allocatedDrives(guest).some(({ storage, cdrom }) => !cdrom && lost.some(({ id }) => id === storage))
    if (guest.disksOn !== node.name || (world.cluster && !isHit)) continue
    keepDisksAsVolumes(world, guest, ({ shared }) => !shared || !world.cluster)
    guest.disksOn = ''
  }
  const others = [...world.nodes.keys()].filter((name) => name !== node.name)
  for (const storage of lost) {
    storage.volumes = storage.volumes
      .flatMap((volume) => (volume.node === undefined ? others.map((name) => ({ ...volume, node: name })) : volume))
      .filter((volume) => volume.node !== node.name)
    storage.used.set(node.name, storage.type === 'dir' ? 3 * 1024 ** 3 : 0)
  }
  for (const pool of node.space.thinPools) if (pool.vg === 'pve') Object.assign(pool, { used: 0, fault: null })
  eraseJournal(world, node)
  world.tasks.byNode.delete(node.name)
  forgetDataDisks(node)
  for (const storage of world.storages.values())
    if (
      !lost.includes(storage) &&
      !storage.shared &&
      (poolOfStorage(node.hardware, storage) || storage.config.is_mountpoint)
    )
      storage.offlineOn.add(node.name)
}

/** Storages that are no longer in storage.cfg, by the place of their data. */
const detached = new WeakMap<World, Map<string, Storage>>()

const placeOf = ({ type, config }: Storage): string =>
  JSON.stringify([
    type,
    config.server ?? config.pool ?? config.vgname ?? config.path,
    config.export ?? config.share ?? config.datastore ?? config.thinpool,
  ])

export function detachStorage(world: World, storage: Storage): void {
  detached.set(world, new Map(detached.get(world)).set(placeOf(storage), storage))
  world.storages.delete(storage.id)
}

/** A storage that is added shows the volumes that are already in its place. */
export function findSurvivingVolumes(world: World, storage: Storage): void {
  const former = detached.get(world)?.get(placeOf(storage))
  if (!former) return
  storage.volumes = [...former.volumes]
  storage.total = former.total
  for (const [node, bytes] of former.used) storage.used.set(node, bytes)
}
