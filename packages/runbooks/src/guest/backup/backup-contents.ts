import type { GuestKind, RunCheck, TranslatableMessage } from '@steward/contracts'
import {
  isSettingEnabled,
  isPveTrue,
  isRawLxcKey,
  isSameGuest,
  configuredGuestName,
  parseDisks,
  parseNetworks,
  parseVolume,
  printProperty,
  type ConfigValues,
  type Disk,
} from '@steward/pve-format'
import { block, listChecks, ok, warn, type Permission } from '../../define-runbook.ts'
import type { PveReader, StorageNow } from '../../pve-reader.ts'
import { diskContentType } from '../../shared/guest/disk-content.ts'
import { isExcludedFromBackup } from '../../shared/guest/drive-line.ts'
import { nodeBoundDevicesIn } from '../../shared/guest/node-bound-devices.ts'
import { say } from '../../say.ts'
import type { WithOptional } from '../../stored-readings.ts'
import { staticAddressesIn } from '../config/config.ts'
import { identityIn, type GuestIdentity } from '../../shared/guest/identity.ts'
import {
  bridgePermissions,
  needsRootToCopy,
  mappingPermissions,
  uniquePermissions,
} from '../../shared/guest/vm-privileges.ts'

/** The contents of a backup that matter for a restore. Plain JSON: it is saved with the run. */
export type BackupContents = {
  name: string | null
  /** Whether it is a backup of the guest that is restored; null if that could not be compared. */
  isOwn: boolean | null
  /** Whether the backup is restored as a template. */
  isTemplate: boolean | null
  /** PVE's parameters that assign each disk to its storage. */
  places: Readonly<Record<string, string>>
  storages: readonly string[]
  /**
   * Current disks of the guest that the backup lacks: a container's are deleted when it is replaced, a VM's are
   * detached.
   */
  unsaved: readonly string[]
  /** The former storage no longer exists, so the disks go to the guest's current one. */
  isMoved: boolean
  /** The target storages that do not accept such disks on the node. */
  unfit: readonly string[]
  privileged: boolean
  /** Only root may restore a container that uses directories of its node. */
  hasFolders: boolean
  /** The guest has devices of its node or `lxc.*` lines, which PVE refuses or drops for anyone but root@pam. */
  isForRoot: boolean | null
  /** The MAC addresses and the UUID in the backup. */
  identity: GuestIdentity | null
  startsAtBoot: boolean | null
  /** Directories and devices of a node that the guest uses. */
  nodeParts: readonly string[]
  /** The settings that refer to things on the node, which a start needs. */
  needsToStart: ConfigValues | null
  /** The static addresses that both the backup and the current guest have. */
  sharedAddresses: readonly string[]
}

const unread = {
  isTemplate: null,
  isForRoot: null,
  identity: null,
  startsAtBoot: null,
  nodeParts: [],
  needsToStart: null,
  sharedAddresses: [],
} satisfies Partial<BackupContents>

/** Upgrades the contents of a backup from version 1, which may lack them altogether. */
export const upgradeBackupContents = (
  old: WithOptional<BackupContents, keyof typeof unread> | null | undefined,
): BackupContents | null => (old ? { ...unread, ...old } : null)

type RequestOptions = {
  kind: GuestKind
  /** The node on which the backup is restored. */
  node: string
  volid: string
  /** The current configuration of the guest that is restored; null if it does not exist. */
  own: ConfigValues | null
  /** One storage for all disks, chosen by the user. */
  to?: string | undefined
}

export async function readBackupContents(
  pve: PveReader,
  { kind, node, volid, own, to }: RequestOptions,
): Promise<BackupContents> {
  const held = await pve.storage.backupConfig({ node, volid })
  const here = await pve.storage.on(node)
  const config = held ?? own ?? {}
  const isOwn = held && own ? isSameGuest(held, own) : null
  // The current disks of a different guest say nothing about these.
  const storages = to === undefined ? chooseStorages(kind, { config, own: isOwn === false ? null : own, here }) : [to]
  return {
    name: held && configuredGuestName(held),
    isOwn,
    isTemplate: isSettingEnabled(config, 'template'),
    unsaved: own ? unsavedIn(kind, own, held) : [],
    isMoved: to === undefined && storages.some((id) => !diskStoragesOf(config).includes(id)),
    places: to === undefined ? restoreStorageParameters(kind, config, storages) : { storage: to },
    storages,
    unfit: storages.filter((id) => !takes(here, id, kind)),
    privileged: kind === 'lxc' && !isSettingEnabled(config, 'unprivileged'),
    hasFolders: kind === 'lxc' && parseDisks(config).some(isFolder),
    isForRoot: needsRootToCopy(config) || Object.keys(config).some(isRawLxcKey),
    identity: identityIn(config),
    startsAtBoot: isPveTrue(config['onboot']),
    nodeParts: nodeBoundDevicesIn(config),
    needsToStart: neededToStart(config),
    // An original that cannot be read probably still has the addresses of its backup.
    sharedAddresses: staticAddressesIn(config).filter((address) => staticAddressesIn(own ?? config).includes(address)),
  }
}

function neededToStart(config: ConfigValues): ConfigValues {
  const cds = new Set(parseDisks(config).flatMap(({ key, role }) => (role === 'cdrom' ? [key] : [])))
  const isNeeded = (key: string) =>
    cds.has(key) || /^(?:net\d+|hostpci\d+|usb\d+|hookscript|cores|sockets|vcpus|kvm)$/.test(key)
  return Object.fromEntries(Object.entries(config).filter(([key]) => isNeeded(key)))
}

/**
 * The guest's disks that the backup lacks. Compares with what was saved at the time, not with what the next backup
 * would contain.
 */
function unsavedIn(kind: GuestKind, own: ConfigValues, held: ConfigValues | null): string[] {
  const saved = new Set(
    parseDisks(held ?? own).flatMap((disk) => (isExcludedFromBackup(kind)(disk) ? [] : [placeOf(disk)])),
  )
  // A container keeps its bind mounts, but a VM loses the line of a disk of its node.
  return parseDisks(own)
    .filter(
      (disk) =>
        (kind === 'qemu' || parseVolume(disk.volume) !== null) && isData(kind, disk) && !saved.has(placeOf(disk)),
    )
    .map(placeOf)
}
/** A container's volume is identified by its mount path, a VM's by the disk's name. */
const placeOf = ({ key, options }: Disk): string => options['mp'] ?? key
const isData = (kind: GuestKind, { role }: Disk): boolean =>
  role === 'disk' || role === 'mount' || (role === 'unused' && kind === 'lxc')

const takes = (here: readonly StorageNow[], id: string, kind: GuestKind): boolean =>
  here.some(({ storage, active, content }) => storage === id && active && content.includes(diskContentType(kind)))

/**
 * The storages on which PVE creates disks during a restore: CDs are not copied, and unused disks are not in the backup.
 */
export const diskStoragesOf = (config: ConfigValues): string[] => [
  ...new Set(
    parseDisks(config).flatMap(({ role, storage }) =>
      role === 'cdrom' || role === 'unused' || storage === null ? [] : [storage],
    ),
  ),
]

type Choosing = { config: ConfigValues; own: ConfigValues | null; here: readonly StorageNow[] }
/**
 * Uses the storages named in the backup. If one of them no longer exists, all disks go to the guest's current storage.
 */
function chooseStorages(kind: GuestKind, { config, own, here }: Choosing): string[] {
  const before = diskStoragesOf(config)
  const now = diskStoragesOf(own ?? {})
  const isGone = before.some((id) => !takes(here, id, kind))
  return isGone && now.length === 1 && now.every((id) => takes(here, id, kind)) ? now : before
}

const isFolder = ({ role, volume }: Disk): boolean =>
  (role === 'root' || role === 'mount') && parseVolume(volume) === null

/**
 * The storage parameters of a restore. PVE restores a VM's disks to their former storages. A container's all go to
 * `local`, unless the call names another storage or each volume (pve-container: src/PVE/API2/LXC.pm).
 */
export function restoreStorageParameters(
  kind: GuestKind,
  config: ConfigValues,
  storages: readonly string[] = diskStoragesOf(config),
): Readonly<Record<string, string>> {
  const before = diskStoragesOf(config)
  const isAsBefore = before.length === storages.length && before.every((id) => storages.includes(id))
  const [only, ...others] = storages
  if (kind === 'qemu') return isAsBefore || only === undefined ? {} : { storage: only }
  if (only !== undefined && others.length === 0) return { storage: only }
  const volumes = parseDisks(config).filter(({ role }) => role === 'root' || role === 'mount')
  const lines = volumes.map(({ key, volume, storage, size, options }) => {
    const { size: _, ...kept } = options
    const first = storage === null ? volume : `${storage}:${exactGib(size ?? 0)}`
    return [key, printProperty({ first, options: kept })]
  })
  // `splitNodeMounts` has to know about it.
  const isProtected = volumes.some(isFolder) && isPveTrue(config['protection'])
  return { ...Object.fromEntries(lines), ...(isProtected && { protection: '1' }) }
}
/** Few sizes are whole GiB, and a smaller volume may not hold the data. */
export const exactGib = (bytes: number): string => String(Number((bytes / 1024 ** 3).toFixed(15)))

type Shown = { contents: BackupContents | null; kind: GuestKind; node: string }
export function restoreStorageChecks({ contents, kind, node }: Shown): RunCheck[] {
  if (!contents) return []
  // PVE would use `local`, even if it does not accept containers.
  if (kind === 'lxc' && contents.storages.length === 0) return [block('storage', say('restore.storage-unknown'))]
  return listChecks(
    contents.isMoved && warn('moved', say('restore.moved', { storage: contents.storages.join(', ') })),
    contents.unfit.map((storage) =>
      block(`storage-${storage}`, say(`restore.storage-${kind}`, { storage, target: node })),
    ),
  )
}

/**
 * Checks that the backup is of this guest. It may be of another one with the same VMID, also from another cluster that
 * uses the same storage.
 */
export function backupOwnerChecks(
  contents: BackupContents | null,
  name: string,
  { isOver }: { isOver: boolean },
): RunCheck[] {
  if (!contents) return []
  const params = { name, other: contents.name ?? '?' }
  if (contents.isOwn === true) return [ok('own', say('restore.own', params))]
  if (contents.isOwn === null) return [warn('own', say('restore.own-unknown', params))]
  const says: TranslatableMessage = say('restore.other', params)
  return [isOver ? block('own', says, 'guest-backups') : warn('own', says)]
}

/** Warns that a restored copy shares the node's directories with its original. */
export const sharedDirectoryChecks = (contents: BackupContents | null): RunCheck[] =>
  contents?.hasFolders ? [warn('folders', say('restore.same-folders'))] : []

type Replaced = { name: string; kind: GuestKind; snapshots: number; snapshotNames: readonly string[] }

/** Checks what else is lost when a backup replaces the guest, besides the changes since the backup. */
export function replaceGuestChecks(
  contents: BackupContents | null,
  { name, kind, snapshots, snapshotNames }: Replaced,
): RunCheck[] {
  const disks = (contents?.unsaved ?? []).join(', ')
  const named = snapshotNames.length > 0 && { context: 'named', names: snapshotNames.join(', ') }
  return listChecks(
    disks !== '' &&
      (kind === 'lxc'
        ? block('unsaved', say('restore.deletes', { name, disks }))
        : warn('unsaved', say('restore.detaches', { disks }))),
    snapshots > 0 && warn('snapshots', say('restore.snapshots', { count: snapshots, ...named })),
  )
}

/**
 * The permissions that PVE requires in addition to those for creating the guest (pve-storage: src/PVE/Storage.pm,
 * check_volume_access; pve-container: src/PVE/API2/LXC.pm).
 */
export function restorePermissions(
  contents: BackupContents | null,
  { archive, owner, vmid }: { archive: string; owner: number | null; vmid: number },
): Permission[] {
  const [storage = ''] = archive.split(':')
  const reading: Permission[] =
    owner === vmid
      ? []
      : [
          { path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' },
          ...(owner === null ? [] : [{ path: `/vms/${owner}`, privilege: 'VM.Backup' }]),
        ]
  const config = contents?.needsToStart ?? {}
  return [
    ...reading,
    ...uniquePermissions(bridgePermissions(parseNetworks(config).map(({ key }) => config[key]))),
    ...uniquePermissions(mappingPermissions(config)),
    ...(contents?.storages ?? [])
      .filter((id) => id !== storage || owner === vmid)
      .map((id) => ({ path: `/storage/${id}`, privilege: 'Datastore.AllocateSpace' })),
    ...(contents?.privileged && owner !== vmid ? [{ path: '/', privilege: 'Sys.Modify' }] : []),
  ]
}
