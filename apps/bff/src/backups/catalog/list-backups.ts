import type { GuestBackup, StorageRow } from '@steward/contracts'
import { PveError, type CallReply, type PveApi } from '@steward/pve-client'
import { shortFingerprint } from '@steward/pve-format'
import type { RenumberedGuest } from '@steward/runbooks'
import { currentVmidOfBackup } from '../../data/store/renumbered-guests.ts'
import type { AccessFilter } from '../../pve/permissions/visibility.ts'
import type { BackupCatalog } from './catalog.ts'

type RequestOptions = {
  api: PveApi
  storages: Iterable<StorageRow>
  access: AccessFilter
  /** The nodes that are responding. */
  alive: readonly string[]
  renumbered: readonly RenumberedGuest[]
  catalog: BackupCatalog
  /** Limits the list to one guest. */
  vmid?: number
  /** Whether PVE silently leaves out the backups on this storage for lack of permissions. */
  isHidden?: (storage: string) => boolean
}
export type BackupListing = { rows: GuestBackup[]; unread: string[] }

/** The backups on each storage, read from a node that can use it, as far as the user may see them. Those of former guests are left out. */
export async function readBackups(request: RequestOptions): Promise<BackupListing> {
  const { api, storages, access, alive, renumbered, vmid: of, isHidden } = request
  // PVE files a backup under the VMID that its guest had then.
  const former = renumbered.flatMap(({ from, to }) => (to === of ? [from] : []))
  const filters = of === undefined ? [{}] : [...new Set([of, ...former])].map((vmid) => ({ vmid }))
  const places = new Map<string, StorageRow>()
  for (const row of storages)
    // oxlint-disable-next-line steward/storage-state -- one that has failed is still asked, and so reported as unread
    if (row.state === 'available' && row.content.includes('backup') && alive.includes(row.node))
      places.set(row.shared ? row.storage : row.id, places.get(row.storage) ?? row)
  const unread = new Set<string>()
  const lists = await Promise.all(
    [...places.values()].map(async (row) => {
      const { node, storage } = row
      const place = { node, storage, content: 'backup' }
      try {
        if (isHidden?.(storage)) unread.add('?')
        const replies = await Promise.all(filters.map((filter) => api.call('storageContent', { ...place, ...filter })))
        const files = replies.flatMap(({ data }) => data)
        return toGuestBackups(files, row, renumbered).filter(({ vmid }) => of === undefined || vmid === of)
      } catch (error) {
        if (!(error instanceof PveError) || error.kind === 'unauthorized') throw error
        // Everybody learns that a storage could not be read, but its name only with the permission to see it.
        unread.add(access.row.storages(row) ? storage : '?')
        return []
      }
    }),
  )
  const rows = lists
    .flat()
    .map((backup) => ({ ...backup, ...request.catalog.marksOf(backup) }))
    .filter(({ isOfFormerGuest }) => !isOfFormerGuest)
  return { rows: rows.toSorted((a, b) => b.takenAt - a.takenAt), unread: [...unread] }
}

export function toGuestBackups(
  files: CallReply<'storageContent'>,
  place: Pick<StorageRow, 'node' | 'storage' | 'shared'>,
  renumbered: readonly RenumberedGuest[],
): GuestBackup[] {
  return files.flatMap(({ volid, vmid: filed, ctime, size, notes, encrypted, verification, ...more }) => {
    if (filed === undefined || ctime === undefined) return []
    const vmid = currentVmidOfBackup({ vmid: filed, volid, takenAt: ctime }, place, renumbered)
    return [
      {
        vmid,
        ...(vmid !== filed && { formerVmid: filed }),
        volid,
        node: place.node,
        storage: place.storage,
        takenAt: ctime,
        bytes: size ?? null,
        notes: notes ?? '',
        isProtected: more.protected === 1,
        isEncrypted: encrypted !== undefined,
        ...(encrypted !== undefined && { keyFingerprint: shortFingerprint(encrypted) }),
        verified: verification?.state ?? null,
      },
    ]
  })
}
