import { useMemo } from 'react'
import { useFindingsBySubject, useStorages } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { fromSort, toSort, useUrlSearch } from '../../routes/index.ts'
import type { Sort } from '../../ui/index.ts'
import { contentTypeLabel, storageTypeLabel } from './labels.ts'
import {
  sortAndGroupStorages,
  filterStorageLines,
  groupings,
  isSortable,
  type StorageLine,
  toStorageLines,
} from './lines.ts'

const fullestFirst = { column: 'filled', descending: true }

/** The filtered and sorted storages as the URL asks for them, and functions to change that. */
export function useStorageView() {
  const t = useT()
  const source = useStorages()
  const { search, settled, change } = useUrlSearch()
  const findings = useFindingsBySubject()
  const all = useMemo(() => toStorageLines(source.rows, findings), [source.rows, findings])
  const shown = useMemo(() => {
    const textOf = (line: StorageLine) =>
      [storageTypeLabel(line.kind, t), ...line.content.map((content) => contentTypeLabel(content, t))].join('\n')
    return filterStorageLines(all, settled, textOf)
  }, [all, settled, t])
  const sort = useMemo(() => toSort(search.sort, isSortable) ?? fullestFirst, [search.sort])
  const grouping = groupings.find((candidate) => candidate === search.group) ?? 'none'
  const rows = useMemo(() => sortAndGroupStorages(shown, sort, grouping), [shown, sort, grouping])
  return {
    source,
    findings,
    all,
    rows,
    sort,
    grouping,
    search,
    change,
    setSort: (next: Sort) => change({ sort: fromSort(next) }),
    clear: () => change({ q: undefined, state: undefined, node: undefined, kind: undefined, content: undefined }),
  }
}
export type StorageView = ReturnType<typeof useStorageView>
