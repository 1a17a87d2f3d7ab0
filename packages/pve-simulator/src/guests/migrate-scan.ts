import { isCloudInitVolume, drivesOf, isRunning, isTemplate, type Drive, type Guest } from '../world/guest.ts'
import { isOnNode, type Storage } from '../world/storage.ts'
import type { World } from '../world/world.ts'

/** A volume of the guest on a local storage. */
export interface LocalVolume extends Drive {
  readonly attached: boolean
  readonly snapshots: readonly string[]
}

const isLocal = (world: World, { storage, volid }: Drive): boolean =>
  storage !== undefined && volid !== 'none' && !(world.storages.get(storage)?.shared ?? true)

/** Whether a VM's disk is a host device or file. PVE lists it among the local disks, unless it is marked as shared. */
const isHostPath = ({ type }: Guest, { volid, options }: Drive): boolean =>
  type === 'qemu' && volid.startsWith('/') && !/\bshared=1/.test(options)

export function localVolumes(world: World, guest: Guest): LocalVolume[] {
  const now = drivesOf(guest.config)
  const then = guest.snapshots.flatMap((snapshot) =>
    drivesOf(snapshot.config).map((drive) => ({ drive, name: snapshot.name })),
  )
  const all = new Map([...then.map(({ drive }) => drive), ...now].map((drive) => [drive.volid, drive]))
  return [...all.values()]
    .filter((drive) => isLocal(world, drive) || isHostPath(guest, drive))
    .map((drive) => ({
      ...drive,
      attached: now.some((disk) => disk.volid === drive.volid && !disk.key.startsWith('unused')),
      snapshots: then.filter((disk) => disk.drive.volid === drive.volid).map((disk) => disk.name),
    }))
}

/** A VM's passed-through devices, each with its mapping. Only those without a mapping tie the VM to its node. */
export const localDevices = (guest: Guest): { key: string; mapping: string | undefined }[] =>
  Object.entries(guest.config)
    .filter(
      ([key, value]) =>
        /^(?:hostpci|usb|serial|parallel)\d+$/.test(key) && !/^(?:host=)?(?:spice|socket)\b/.test(String(value)),
    )
    .map(([key, value]) => ({ key, mapping: /(?:^|,)mapping=([^,]+)/.exec(String(value))?.[1] }))

const isReplicatedTo = (world: World, guest: Guest, target: string): boolean =>
  world.replications.some((job) => job.guest === guest.vmid && job.target === target)

interface Options {
  readonly target: string
  readonly withLocalDisks: boolean
  readonly storage?: string | undefined
}

/**
 * Checks the disks while the lock is held, and reports each that cannot be moved (qemu-server: src/PVE/QemuMigrate.pm,
 * pve-container: src/PVE/LXC/Migrate.pm).
 */
export function volumeMigrationErrors(world: World, guest: Guest, options: Options): { volid: string; why: string }[] {
  return localVolumes(world, guest).flatMap((volume) => {
    if (isHostPath(guest, volume)) return [{ volid: volume.volid, why: 'local file/device' }]
    const storage = world.storages.get(volume.storage ?? '')
    const why = storage && whyNot(world, guest, { volume, storage, options })
    return why === undefined ? [] : [{ volid: volume.volid, why }]
  })
}

function whyNot(
  world: World,
  guest: Guest,
  { volume, storage, options }: { volume: LocalVolume; storage: Storage; options: Options },
): string | undefined {
  const running = isRunning(guest) && guest.type === 'qemu'
  const into = world.storages.get(options.storage ?? storage.id) ?? storage
  if (!isOnNode(into, options.target)) return `storage '${into.id}' is not available on node '${options.target}'`
  if (volume.cdrom) return isCloudInitVolume(volume.volid) ? undefined : 'local cdrom image'
  if (volume.snapshots.length > 0) {
    if (running && !isReplicatedTo(world, guest, options.target))
      return 'online storage migration not possible if non-replicated snapshot exists'
    if (!snapshotsTravel(guest, storage, volume)) return 'non-migratable snapshot exists'
  }
  if (running && volume.attached && !options.withLocalDisks)
    return "can't live migrate attached local disks without with-local-disks option"
  if (isTemplate(guest) && isBaseOfClones(world, volume.volid)) return 'referenced by linked clone(s)'
  const base = /\bbase(?:vol)?-\d+-disk-\d+(?:\.\w+)?(?=\/)/.exec(volume.volid)?.[0]
  return base === undefined ? undefined : `clone of '${base}'`
}

const isBaseOfClones = (world: World, volid: string): boolean =>
  [...world.guests.values()].some((guest) =>
    drivesOf(guest.config).some((drive) => drive.volid.startsWith(`${volid}/`)),
  )

const snapshotsTravel = (guest: Guest, { type, config }: Storage, { volid }: Drive): boolean =>
  type === 'zfspool' ||
  type === 'btrfs' ||
  (guest.type === 'qemu' && volid.endsWith('.qcow2') && Number(config['snapshot-as-volume-chain'] ?? 0) !== 1)
