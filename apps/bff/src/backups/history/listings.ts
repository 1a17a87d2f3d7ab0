import type { BackupHistory, StorageRow } from '@steward/contracts'
import { storageId } from '@steward/diagnostics'
import { PveError, type PveApi } from '@steward/pve-client'
import type { RenumberedGuest } from '@steward/runbooks'
import type { BackupHistoryStore, BackupListing } from '../../data/store/tables/backup-history.ts'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { ClusterView } from '../../clusters/views.ts'
import { toGuestBackups } from '../catalog/list-backups.ts'
import { recordReading } from '../../pve/readers/reading-store.ts'
import { backupStorages } from '../readers/newest-backups.ts'

export type ListingRequest = {
  clock: Clock
  store: BackupHistoryStore
  cluster: string
  clusterView: ClusterView
  may: (path: string, privilege: string) => boolean
  /** With the user's own ticket, to list the storages again; null to use the stored lists. */
  api: PveApi | null
  renumbered: readonly RenumberedGuest[]
  /** Limits the lists to one guest. Only its node's storages are listed again, so that more nodes cost no more calls. */
  vmid?: number
}

export type ListedStorage = {
  row: StorageRow
  /** Only has the backups that the user may see. */
  listing: BackupListing | null
  mayList: (vmid: number) => boolean
  problem: BackupHistory['unlisted'][number]['reason'] | null
}

/** The backups on each storage of the cluster, as far as PVE would show them to this user. */
export async function listBackupStorages(request: ListingRequest): Promise<ListedStorage[]> {
  const { store, cluster, clusterView, may, vmid: only } = request
  const { poller, view } = clusterView
  // PVE's order changes, while pages tell backups apart by node and volume.
  const storages = new Map([...poller.clusterState().storages].toSorted(([a], [b]) => a.localeCompare(b)))
  const home = view.rows('guests').find(({ vmid }) => vmid === only)?.node
  const usable = backupStorages({ storages })
  const rows = [...storages.values()].filter(({ content }) => content.includes('backup'))
  return Promise.all(
    [...new Map(rows.map((row) => [storageId(row), row]))].map(async ([id, anyRow]): Promise<ListedStorage> => {
      const row = usable.get(id) ?? anyRow
      const has = (privilege: string) => may(`/storage/${row.storage}`, privilege)
      // pve-storage: src/PVE/Storage.pm, check_volume_access
      const listsAll = has('Datastore.Allocate')
      if (!view.access.row.storages(row) || !(listsAll || has('Datastore.AllocateSpace')))
        return { row, listing: null, mayList: () => false, problem: 'no-right' }
      const mayList = (vmid: number) => listsAll || may(`/vms/${vmid}`, 'VM.Backup')
      const api = only === undefined || row.shared || row.node === home ? request.api : null
      const isComplete = listsAll && only === undefined
      const fresh = api && usable.get(id) ? await readListing(row, api, request) : null
      if (fresh && isComplete) await store.saveListing(cluster, id, fresh)
      // The page must not show a damaged archive that the verdicts do not know yet.
      if (fresh && isComplete) {
        const { inputs, backups: catalog } = poller.gathered()
        const call = `GET /nodes/${row.node}/storage/${row.storage}/content`
        if (fresh.listedAt >= (inputs.newestBackups.read.get(id)?.readAt ?? 0))
          recordReading(inputs.newestBackups, id, {
            value: catalog.setListing(id, fresh.backups),
            readAt: fresh.listedAt,
            call,
          })
      }
      const known = fresh ?? (await store.listings(cluster, id)).get(id)
      const backups = (known?.backups ?? [])
        .filter(({ vmid, formerVmid = vmid }) => vmid === (only ?? vmid) && mayList(formerVmid))
        // The node that listed a shared storage may be off by now.
        .map((backup) => ({ ...backup, ...poller.gathered().backups.marksOf(backup), node: row.node }))
      return {
        row,
        listing: known ? { ...known, backups } : null,
        mayList,
        problem: !usable.get(id) || (api && !fresh) ? 'unavailable' : known ? null : 'not-read-yet',
      }
    }),
  )
}

async function readListing(row: StorageRow, api: PveApi, { clock, renumbered, vmid }: ListingRequest) {
  // PVE files a backup under the VMID that its guest had then.
  const filter = vmid === undefined || renumbered.some(({ to }) => to === vmid) ? {} : { vmid }
  const listedAt = unixSeconds(clock)
  try {
    const { data } = await api.call('storageContent', {
      node: row.node,
      storage: row.storage,
      content: 'backup',
      ...filter,
    })
    return { listedAt, backups: toGuestBackups(data, row, renumbered) }
  } catch (error) {
    // Steward itself refuses the call while the node hangs or has too many waiting.
    if (error instanceof AppError || (error instanceof PveError && error.kind !== 'unauthorized')) return null
    throw error
  }
}
