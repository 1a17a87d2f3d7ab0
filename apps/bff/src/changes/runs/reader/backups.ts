import { PveError, type PveApi } from '@steward/pve-client'
import { isSameGuest, parseGuestConfigFile, type ConfigValues, type StorageVolume } from '@steward/pve-format'
import { isStorageActive, backupVerdict } from '@steward/verdicts'
import type { BackupNow, FileNow } from '@steward/runbooks'
import { isOfOtherType } from '../../../backups/catalog/ownership.ts'
import type { ReaderView } from './reader-context.ts'

export type BackupFlags = Pick<FileNow, 'fault' | 'missingKey' | 'former'>

type Deps = {
  api: () => PveApi
  clusterView: () => ReaderView
  /** Identifies the cluster and the user, for whom results are cached together. */
  owner: object
  user: string
}

/** A cache of the configurations in backups. An archive never changes, and opening it takes the node a moment. */
const known = new WeakMap<object, Map<string, ConfigValues>>()
const maxCached = 500
/**
 * How many backups are compared. If this many newer ones are from another guest, this guest's own backup is too old to
 * rely on.
 */
const maxCompared = 10

/** The files in PVE's list, with what plans need to know about the backups among them. */
export async function withBackupFlags(
  files: readonly StorageVolume[],
  { api, clusterView }: Pick<Deps, 'api' | 'clusterView'>,
): Promise<(StorageVolume & { flags: BackupFlags })[]> {
  // A storage's key may have been replaced since the last poll, even by this run.
  const storages = files.some(({ encrypted }) => encrypted) ? (await api().call('storageConfig', {})).data : undefined
  const { poller } = clusterView()
  return files.map((file) => {
    const marks = poller.gathered().backups.marksOf(file, storages)
    const guest = marks.isOfFormerGuest && poller.clusterState().guests.get(String(file.vmid))
    const { fault } = backupVerdict({ ...file, ...marks })
    const flags: BackupFlags = {
      ...(fault && { fault }),
      ...(marks.missingKey && { missingKey: marks.missingKey }),
      ...(guest && { former: isOfOtherType(file, guest) ? 'other-type' : 'same-type' }),
    }
    return { ...file, flags }
  })
}

export function backupReads({ api, clusterView, owner, user }: Deps) {
  const clusterState = () => clusterView().poller.clusterState()

  /** The configuration in a backup; null if PVE cannot or may not show it. */
  async function config({ node, volid }: { node: string; volid: string }): Promise<ConfigValues | null> {
    const kept = known.getOrInsertComputed(owner, () => new Map<string, ConfigValues>())
    const key = `${user} ${volid}`
    const before = kept.get(key)
    if (before) return before
    try {
      const values = parseGuestConfigFile((await api().call('backupConfig', { node, volume: volid })).data)
      const [oldest] = kept.keys()
      if (kept.size >= maxCached && oldest !== undefined) kept.delete(oldest)
      kept.set(key, values)
      return values
    } catch (error) {
      if (error instanceof PveError && error.kind !== 'unauthorized') return null
      throw error
    }
  }

  /** A guest's finished backups, the newest first and those with a fault last. */
  async function listed(vmid: number, node: string | undefined): Promise<BackupNow[]> {
    const stores = [...clusterState().storages.values()].filter(
      (storage) => storage.node === node && storage.content.includes('backup') && isStorageActive(storage),
    )
    const found = await Promise.all(
      stores.map(async ({ storage }) => {
        try {
          const { data } = await api().call('storageContent', { node: node ?? '', storage, content: 'backup', vmid })
          return (await withBackupFlags(data, { api, clusterView })).map((file) => ({
            storage,
            volid: file.volid,
            takenAt: file.ctime ?? 0,
            ...file.flags,
          }))
        } catch {
          // A storage that cannot be listed counts as one without backups, so that no plan relies on them.
          return []
        }
      }),
    )
    return found
      .flat()
      .filter(({ former, fault }) => !former && fault !== 'unfinished')
      .toSorted((a, b) => Number('fault' in a) - Number('fault' in b) || b.takenAt - a.takenAt)
  }

  return {
    config,
    /**
     * The guest's own newest backup. Another cluster on the same storage may use the same VMIDs, and so did a node
     * before it joined.
     */
    async newestOf(vmid: number, from?: string): Promise<BackupNow | null> {
      const node = from ?? clusterState().guests.get(String(vmid))?.node
      const own = clusterView().poller.gathered().inputs.guestConfigs.read.get(String(vmid))?.value.values
      for (const backup of (await listed(vmid, node)).slice(0, maxCompared)) {
        const held = own && node !== undefined ? await config({ node, volid: backup.volid }) : null
        if (!held || !own || isSameGuest(held, own) !== false) return backup
      }
      return null
    },
  }
}
