import type { SystemState } from '../guest-system/state.ts'
import { accountNameOf, isListedByServer, namespaceOf } from './backup-server.ts'
import type { StorageDescription, StorageKind, VolumeDescription } from './description.ts'

export interface Volume extends VolumeDescription {
  readonly ctime: number
  /** Metadata of a downloaded image. */
  readonly image?: { readonly virtualBytes: number; readonly agent: boolean }
  /** The checksum of an uploaded or downloaded file. */
  readonly sum?: string
  /** What was inside the guest when this backup was made. */
  readonly system?: SystemState
}

export interface Storage {
  readonly id: string
  readonly type: StorageDescription['type']
  config: Record<string, string | number>
  content: string
  shared: boolean
  nodes: readonly string[] | undefined
  disabled: boolean
  total: number
  /** The total by node, where it differs from `total`. */
  readonly totalOn: Map<string, number>
  /** The bytes used, by node. A shared storage has the key ''. */
  readonly used: Map<string, number>
  readonly offlineOn: Set<string>
  readonly foreignSnapshotsEvery: number | undefined
  readonly backupServer?: StorageDescription['backupServer']
  volumes: Volume[]
}

/**
 * These storage types are shared even without the option `shared` (pve-storage: src/PVE/Storage/Plugin.pm,
 * parse_config).
 */
const alwaysShared = new Set<StorageKind>(['nfs', 'cifs', 'cephfs', 'rbd', 'zfs', 'iscsi', 'pbs'])

export function makeStorage(given: StorageDescription, now: number): Storage {
  const used = new Map<string, number>()
  used.set('', given.used ?? Math.floor(given.total * 0.4))
  for (const [node, bytes] of Object.entries(given.usedOn ?? {})) used.set(node, bytes)
  const config = { ...(given.path === undefined ? {} : { path: given.path }), ...given.config }
  const origin = given.type === 'pbs' && { owner: accountNameOf({ config }), namespace: namespaceOf({ config }) }
  return {
    id: given.id,
    type: given.type,
    config,
    content: given.content,
    shared: given.shared ?? alwaysShared.has(given.type),
    nodes: given.nodes,
    disabled: given.disabled ?? false,
    total: given.total,
    totalOn: new Map(Object.entries(given.totalOn ?? {})),
    used,
    offlineOn: new Set(given.offlineOn),
    foreignSnapshotsEvery: given.foreignSnapshotsEvery,
    backupServer: given.backupServer,
    volumes: (given.volumes ?? []).map((volume) => {
      const ctime = Math.floor(now / 1000) - (volume.age ?? 86400)
      return { ...origin, ...volume, name: withBackupTime(volume.name, ctime), ctime }
    }),
  }
}

/** A description cannot know when its world begins. */
const withBackupTime = (name: string, ctime: number): string =>
  name.replace('{time}', () => {
    const time = new Date(ctime * 1000).toISOString().slice(0, 19)
    return name.includes('vzdump-') ? time.replaceAll(/[-:]/g, '_').replace('T', '-') : `${time}Z`
  })

export const isOnNode = (storage: Storage, node: string): boolean => storage.nodes?.includes(node) ?? true

export const totalBytesOn = (storage: Storage, node: string): number => storage.totalOn.get(node) ?? storage.total

export const usedBytesOn = (storage: Storage, node: string): number =>
  storage.used.get(storage.shared ? '' : node) ?? storage.used.get('') ?? 0

/**
 * The bytes available on a storage. A directory's file system reserves 5 % of its blocks for root (`mkfs.ext4`), so
 * less is available than is free.
 */
export const availableBytesOn = (storage: Storage, node: string): number =>
  Math.max(
    0,
    totalBytesOn(storage, node) -
      usedBytesOn(storage, node) -
      (storage.type === 'dir' ? Math.floor(totalBytesOn(storage, node) / 20) : 0),
  )

export function addUsedBytes(storage: Storage, node: string, bytes: number): void {
  const key = storage.shared ? '' : node
  storage.used.set(key, Math.min(totalBytesOn(storage, node), Math.max(0, usedBytesOn(storage, node) + bytes)))
}

export const volumesOn = (storage: Storage, node: string): Volume[] =>
  storage.volumes.filter((volume) =>
    storage.type === 'pbs'
      ? isListedByServer(storage, volume)
      : storage.shared || volume.node === undefined || volume.node === node,
  )

/** Whether a storage is a directory with ordinary files. */
const narrowContent: Readonly<Record<string, string>> = { images: 'vm-vol', rootdir: 'ct-vol' }

/** Whether a storage takes a kind of content. For guests' disks, PVE 9.3 has a second, narrower content type. */
export const allowsContent = ({ content }: Pick<Storage, 'content'>, kind: string): boolean =>
  content.split(',').some((type) => type === kind || type === narrowContent[kind])

export const isFileBased = (storage: Storage): boolean =>
  ['dir', 'nfs', 'cifs', 'cephfs', 'btrfs'].includes(storage.type)

export const pathOf = (storage: Storage): string =>
  String(
    storage.config.path ??
      (['nfs', 'cifs', 'cephfs'].includes(storage.type) ? `/mnt/pve/${storage.id}` : '/var/lib/vz'),
  )
