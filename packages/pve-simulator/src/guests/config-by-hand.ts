import { keepDisksAsVolumes } from '../cluster/boot-disk.ts'
import { allocatedDrives, makeGuest, type Guest } from '../world/guest.ts'
import { volumesOn } from '../world/storage.ts'
import type { World } from '../world/world.ts'
import { pinBackupConfigs } from './backup-config.ts'
import { applyGuestConfigFile } from './config-file.ts'

/** A file in /etc/pve is all that makes a guest. It has disks only if their volumes are already there. */
export function writeGuestConfig(world: World, place: Pick<Guest, 'vmid' | 'type' | 'node'>, text: string): void {
  const present = world.guests.get(place.vmid)
  // pmxcfs allows one file for each VMID in the whole cluster.
  if (present && (present.node !== place.node || present.type !== place.type)) throw new Error('File exists')
  const guest = present ?? makeGuest({ ...place, run: 'stopped', disksOn: '' }, world.now())
  applyGuestConfigFile(guest, text)
  if (!present) adoptVolumes(world, guest)
  world.guests.set(guest.vmid, guest)
  world.touch()
}

function adoptVolumes(world: World, guest: Guest): void {
  const disks = allocatedDrives(guest).flatMap(({ storage: id, volid, cdrom }) => {
    const storage = world.storages.get(id ?? '')
    const volume = storage && volumesOn(storage, guest.node).find(({ name }) => `${id}:${name}` === volid)
    return id === undefined || cdrom ? [] : { storage, volume }
  })
  if (disks.some(({ volume }) => !volume)) return
  guest.disksOn = guest.node
  for (const { storage, volume } of disks)
    if (storage) storage.volumes = storage.volumes.filter((other) => other !== volume)
}

/** The volumes and backups of a guest outlast its file. */
export function keepGuestData(world: World, guest: Guest): void {
  pinBackupConfigs(world, guest.vmid)
  keepDisksAsVolumes(world, guest, ({ shared }) => shared || guest.disksOn === guest.node)
}
