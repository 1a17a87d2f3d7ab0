import { acceptsData } from '@steward/verdicts'
import { useQuery } from '@tanstack/react-query'
import { apiQuery, pveQuery } from '../../api/index.ts'
import { useClusterId, useGuests, useStorages } from '../../cluster/index.ts'
import { useAfterChanges } from '../../inline-run/index.ts'
import { useUrlSearch } from '../../routes/index.ts'
import { useBackupHistory } from '../backups/index.ts'

/** How far the set-up has come. It is read from PVE, so the page can be left and reopened at any point. */
export function useProgress() {
  const cluster = useClusterId()
  const { search, change } = useUrlSearch()
  const source = useStorages()
  const rows = source.rows.filter(({ content }) => content.includes('backup'))
  // An available row stands for its storage, if there is one.
  const ordered = rows.toSorted((a, b) => Number(acceptsData(a)) - Number(acceptsData(b)))
  const storages = [...new Map(ordered.map((row) => [row.storage, row])).values()].toSorted((a, b) =>
    a.storage.localeCompare(b.storage),
  )
  const jobs = useQuery(pveQuery(cluster, 'backupJobs', {}))
  const inUse = storages.find((row) => jobs.data?.data.some((job) => job.storage === row.storage && job.enabled !== 0))
  // A storage on the node itself is never suggested, but a job shows that the user has chosen it.
  const chosen = search.storage ?? inUse?.storage ?? storages.find((row) => row.shared && acceptsData(row))?.storage
  const nodes = rows.filter((row) => row.storage === chosen && acceptsData(row)).map(({ node }) => node)
  const storage = nodes.length > 0 ? chosen : undefined

  const job = jobs.data?.data.find(
    (candidate) => storage !== undefined && candidate.storage === storage && candidate.enabled !== 0,
  )

  const { history } = useBackupHistory()
  const backedUp = new Set(
    history?.guests.flatMap(({ vmid, backups }) => (backups.some((file) => file.storage === storage) ? vmid : [])),
  )

  // The smallest guest gives the quickest answer.
  const guests = useGuests()
    .rows.filter(({ template, node }) => !template && nodes.includes(node))
    .toSorted((a, b) => (a.diskMax ?? Infinity) - (b.diskMax ?? Infinity) || a.vmid - b.vmid)
  const guest =
    guests.find(({ id }) => id === search.vmid) ?? guests.find(({ vmid }) => backedUp.has(vmid)) ?? guests[0]
  const backups = useQuery({
    ...apiQuery('listBackups', { params: { cluster, vmid: guest?.id ?? '' } }),
    enabled: guest !== undefined && job !== undefined,
  })
  const backup = job && backups.data?.rows.find((other) => other.storage === storage && other.formerVmid === undefined)

  useAfterChanges(['job', 'backups'], () => {
    void jobs.refetch()
    if (backups.isEnabled) void backups.refetch()
  })
  return { source, storages, chosen, storage, jobs, job, guests, guest, backup, change }
}
export type Progress = ReturnType<typeof useProgress>
