import type { GuestRow, StorageRow } from '@steward/contracts'
import { isDamagedBackup } from '@steward/verdicts'
import { useQueries } from '@tanstack/react-query'
import { pveQuery } from '../../../api/index.ts'
import { useClusterId, useStorages } from '../../../cluster/index.ts'

export type RecentBackups = {
  /** The storages that were asked. */
  storages: readonly string[]
  /** Newest first; null: not known. Damaged backups are left out. */
  backups: readonly { time: number; storage: string }[] | null
  /** The number of the guest's backups, if all storages of its node were queried. */
  count: number | null
}

/** The most storages to query. Each takes a call to PVE, and in a cluster every node may have its own. */
const maxQueried = 2

/** Every installation has "local", so any other storage is more likely to be in use for backups. */
const rank = ({ storage, shared }: StorageRow) => (shared ? 0 : storage === 'local' ? 2 : 1)

/** The guest's backups on the storages of its node. The tab Backups asks all storages. */
export function useRecentBackups(guest: GuestRow): RecentBackups {
  const cluster = useClusterId()
  const all = useStorages().rows.filter(({ content }) => content.includes('backup'))
  const near = all
    .filter(({ state, node, shared }) => state === 'available' && (node === guest.node || shared))
    .toSorted((a, b) => rank(a) - rank(b) || Number(a.node === guest.node) - Number(b.node === guest.node))
  // Of the rows of a shared storage the last one counts, which is that of the guest's node.
  const selected = [...new Map(near.map((row) => [row.storage, row])).values()].slice(0, maxQueried)
  const replies = useQueries({
    queries: selected.map(({ node, storage }) => ({
      ...pveQuery(cluster, 'storageContent', { node, storage }, { content: 'backup', vmid: guest.vmid }),
      staleTime: 60_000,
    })),
  })
  const storages = selected.map(({ storage }) => storage)
  if (replies.some(({ data }) => data === undefined)) return { storages, backups: null, count: null }
  const files = storages
    .flatMap((storage, at) => (replies[at]?.data?.data ?? []).map((file) => ({ ...file, storage })))
    .filter(({ isOfFormerGuest }) => !isOfFormerGuest)
  const isAll = all.every(({ storage, shared, node }) => storages.includes(storage) || !(shared || node === guest.node))
  const backups = files.flatMap(({ ctime, storage, ...file }) =>
    ctime === undefined || isDamagedBackup(file) ? [] : [{ time: ctime, storage }],
  )
  return { storages, backups: backups.toSorted((a, b) => b.time - a.time), count: isAll ? files.length : null }
}
