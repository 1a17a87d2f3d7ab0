import type { RunForm } from '@steward/runbooks/forms'
import type { StorageRow } from '@steward/contracts'
import { useQueries } from '@tanstack/react-query'
import { isStorageActive } from '@steward/verdicts'
import { pveQuery } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'

/** Each storage costs a call. */
const maxListed = 12

/** The storage rows with ISO images or container templates, so that a form does not suggest an empty one. */
export function useStoragesWithFiles({ needs }: RunForm, storages: readonly StorageRow[]): string[] {
  const cluster = useClusterId()
  const content = needs === 'iso' || needs === 'vztmpl' ? needs : ''
  const usable = storages.filter((row) => isStorageActive(row) && row.content.includes(content))
  const groups = [...Map.groupBy(usable, ({ shared, storage, id }) => (shared ? storage : id)).values()]
  return useQueries({
    queries: (groups.length > maxListed ? [] : groups).map(([row]) =>
      pveQuery(cluster, 'storageContent', { node: row?.node ?? '', storage: row?.storage ?? '' }, { content }),
    ),
    // Waits for all, so that the suggestion changes once at most.
    combine: (lists) =>
      lists.some(({ isPending }) => isPending)
        ? []
        : groups.flatMap((rows, index) => (lists[index]?.data?.data.length ? rows.map(({ id }) => id) : [])),
  })
}
