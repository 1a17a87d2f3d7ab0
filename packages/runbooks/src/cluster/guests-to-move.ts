import type { RunCheck } from '@steward/contracts'
import {
  formatDisplaySize,
  isSettingEnabled,
  type ConfigValues,
  guestIdentitySettings,
  isDataDisk,
  parseDisks,
} from '@steward/pve-format'
import { block, listChecks, inform, warn } from '../define-runbook.ts'
import { diskContentType } from '../shared/guest/disk-content.ts'
import { diskStoragesOf, restoreStorageParameters } from '../guest/backup/backup-contents.ts'
import { readBackupProblems } from '../guest/backup/backup-start.ts'
import type { GuestNow, PveReader, StorageSettings } from '../pve-reader.ts'
import { say } from '../say.ts'
import { isExcludedFromBackup } from '../shared/guest/drive-line.ts'
import type { WithOptional } from '../stored-readings.ts'

/** A guest of a node that joins: PVE accepts only a node without guests, so each is backed up, removed and restored. */
export type JoiningNodeGuest = {
  guest: GuestNow
  /** The guest's VMID in the cluster: the same as before, unless the cluster already uses it. */
  vmid: number
  /** The storages that hold the guest's disks. */
  storages: string[]
  /** The guest's storages that no longer accept such disks after the node has joined. */
  refused: string[]
  /** The storages for the guest's disks when it is restored. */
  places: Readonly<Record<string, string>>
  /** The guest uses directories of the node, so only root may restore it. */
  hasFolders: boolean | null
  /** `isKept`: the cluster has a pool of that name. PVE removes a deleted guest from its pool. */
  pool: { name: string; isKept: boolean } | null
  /** Directories of the node that the guest uses, which stay on the node. */
  folders: string[]
  /** Identifies the guest even if it was restored with another VMID. */
  identity: ConfigValues
  /** Disks that backups leave out. */
  unsaved: string[]
  snapshots: number
  /** The protection flag, with which PVE refuses to remove it. */
  isProtected: boolean
  /** Missing disks and devices that keep PVE from starting the guest for its backup. */
  hinders: string[]
}

export type GuestsToMove = {
  passengers: JoiningNodeGuest[]
  /**
   * The storage for the backups, available both before and after the node joins. null: both sides have no storage in
   * common.
   */
  storage: string | null
  /** The node's storages that the cluster has too, with the same name and location. */
  kept: string[]
  /** Upper limit of the backups' size and the free space, in bytes. */
  room: { needed: number; free: number } | null
}

const unread = {
  refused: [],
  places: {},
  hasFolders: null,
  pool: null,
  folders: [],
  hinders: [],
} satisfies Partial<JoiningNodeGuest>

export const upgradeGuestsToMove = (old: WithOptional<GuestsToMove, 'room'>): GuestsToMove => ({
  room: null,
  ...old,
  passengers: old.passengers.map((moving: WithOptional<JoiningNodeGuest, 'identity' | keyof typeof unread>) => ({
    ...unread,
    // Before its identity was read, a guest was recognized by its name.
    identity: { name: moving.guest.name },
    ...moving,
  })),
})

/** The backup mode for guests that move with their node. They are already off by then. */
export const joinBackupMode = 'stop'

/** `taken`: VMIDs that are already assigned. */
type Sides = { joining: PveReader; cluster: PveReader; node: string; taken: readonly number[] }

export async function readGuestsToMove({ joining, cluster, node, taken }: Sides): Promise<GuestsToMove> {
  const guests = await joining.node.guests(node)
  const movingGuests: JoiningNodeGuest[] = []
  const free = await freeFor(guests, cluster, taken)
  const [there, here] = [await joining.storage.settings(), await cluster.storage.settings()]
  const usable = storagesUsableOn(here, node)
  const pools = guests.length > 0 ? await cluster.cluster.pools() : []
  let needed = 0
  for (const guest of guests) {
    const { values } = await joining.guest.config(guest)
    const disks = parseDisks(values)
    const pool = await joining.guest.pool(guest.vmid)
    const folders = disks.flatMap(({ role, volume }) => (role === 'mount' && volume.startsWith('/') ? [volume] : []))
    movingGuests.push({
      guest: { ...guest },
      vmid: free.get(guest.vmid) ?? guest.vmid,
      storages: diskStoragesOf(values),
      refused: storagesRefusingDisks(usable, guest.kind, diskStoragesOf(values)),
      places: restoreStorageParameters(guest.kind, values),
      hasFolders: guest.kind === 'lxc' && folders.length > 0,
      folders: guest.kind === 'lxc' ? folders : [],
      pool: pool === null ? null : { name: pool, isKept: pools.includes(pool) },
      identity: guestIdentitySettings(values),
      unsaved: disks.filter(isExcludedFromBackup(guest.kind)).map(({ key }) => key),
      snapshots: (await joining.guest.snapshots(guest)).length,
      isProtected: isSettingEnabled(values, 'protection'),
      hinders: (await readBackupProblems(guest, joinBackupMode, joining)).flatMap(({ part, isSure }) =>
        isSure ? [part] : [],
      ),
    })
    needed += disks.reduce((sum, disk) => sum + (isDataDisk(disk) ? (disk.size ?? 0) : 0), 0)
  }
  const takesBackups = new Set(usable.flatMap(({ storage, content }) => (content.includes('backup') ? [storage] : [])))
  const room = new Map((await joining.storage.on(node)).map((row) => [row.storage, row.active ? (row.free ?? 0) : -1]))
  const kept = there.filter((own) => usable.some((other) => isSameStorage(own, other)))
  const freeOn = ({ storage }: StorageSettings) => room.get(storage) ?? -1
  // Does not choose the storage with the most free space: two storages on one disk may swap places between plan and
  // start.
  const [best] = kept
    .filter(
      (storage) => storage.content.includes('backup') && takesBackups.has(storage.storage) && freeOn(storage) >= 0,
    )
    .toSorted((a, b) => Number(freeOn(b) >= needed) - Number(freeOn(a) >= needed) || (a.storage < b.storage ? -1 : 1))
  return {
    passengers: movingGuests,
    storage: best?.storage ?? null,
    kept: kept.map(({ storage }) => storage),
    room: best ? { needed, free: freeOn(best) } : null,
  }
}

export const storagesUsableOn = (settings: readonly StorageSettings[], node: string) =>
  settings.filter(({ nodes }) => nodes === null || nodes.includes(node))

/** Storages that cannot hold a restored guest's disks, because of their settings in the cluster. */
export const storagesRefusingDisks = (
  usable: readonly StorageSettings[],
  kind: GuestNow['kind'],
  storages: readonly string[],
): string[] =>
  storages.filter(
    (id) => !usable.some(({ storage, content }) => storage === id && content.includes(diskContentType(kind))),
  )

/** Whether two storage definitions have the same name and location, so that both see the same files. */
export const isSameStorage = (own: StorageSettings, other: StorageSettings): boolean =>
  own.storage === other.storage && own.place === other.place

async function freeFor(
  guests: readonly GuestNow[],
  cluster: PveReader,
  assigned: readonly number[],
): Promise<Map<number, number>> {
  const taken: number[] = []
  for (const { vmid } of guests) if (assigned.includes(vmid) || (await cluster.guest.find(vmid))) taken.push(vmid)
  if (taken.length === 0) return new Map()
  // Above all VMIDs in use, so that none is assigned twice.
  const free = await cluster.cluster.freeVmids(
    taken.length,
    Math.max(...assigned, ...guests.map(({ vmid }) => vmid)) + 1,
  )
  return new Map(taken.map((vmid, index) => [vmid, free[index] ?? vmid]))
}

export function guestsToMoveChecks(
  { passengers: movingGuests, storage, kept, room }: GuestsToMove,
  node: string,
): RunCheck[] {
  return listChecks(
    storage === null
      ? block('backups', say('bring.no-storage', { node }))
      : inform('backups', say('bring.storage', { storage, node })),
    storage !== null &&
      room &&
      room.free < room.needed &&
      warn(
        'room',
        say('bring.room', {
          storage,
          context: 'sized',
          free: formatDisplaySize(room.free),
          needed: formatDisplaySize(room.needed),
        }),
      ),
    movingGuests.flatMap((moving) => {
      const { guest, vmid, storages, refused, unsaved, snapshots, isProtected, folders, pool, hinders } = moving
      const { vmid: old, name, lock } = guest
      const missing = storages.filter((id) => !kept.includes(id))
      const unfit = refused.filter((id) => kept.includes(id))
      return listChecks(
        unsaved.length > 0 && block(`disks-${old}`, say('bring.unsaved', { name, disks: unsaved.join(', ') })),
        missing.length > 0 && block(`storage-${old}`, say('bring.missing', { name, storages: missing.join(', ') })),
        unfit.length > 0 &&
          block(`content-${old}`, say(`bring.refused-${guest.kind}`, { name, storages: unfit.join(', ') })),
        hinders.length > 0 && block(`start-${old}`, say('bring.no-backup', { name, parts: hinders.join(', ') })),
        isProtected && block(`protection-${old}`, say('bring.protected', { name })),
        lock !== null && block(`lock-${old}`, say('bring.locked', { name, lock })),
        snapshots > 0 && warn(`snapshots-${old}`, say('bring.snapshots', { name, count: snapshots })),
        folders.length > 0 && warn(`folders-${old}`, say('bring.folders', { name, node, paths: folders.join(', ') })),
        pool && warn(`pool-${old}`, say(pool.isKept ? 'bring.same-pool' : 'bring.no-pool', { name, pool: pool.name })),
        vmid !== old && warn(`vmid-${old}`, say('bring.vmid', { name, vmid })),
      )
    }),
  )
}

export const formatGuestList = (guests: readonly Pick<GuestNow, 'vmid' | 'name'>[]): string =>
  guests
    .slice(0, 8)
    .map(({ vmid, name }) => `${name} (${vmid})`)
    .join(', ') + (guests.length > 8 ? ' …' : '')
