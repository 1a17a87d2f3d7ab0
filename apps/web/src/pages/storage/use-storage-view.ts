import { useMemo } from 'react'
import { useOwnFindings, useStorages } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { fromSort, toSort, useAddress } from '../../routes/index.ts'
import type { Sort } from '../../ui/index.ts'
import { arrangeLines, filterLines, groupings, isSortable, type StorageLine, toLines } from './lines.ts'
import { contentWord, kindWord } from './words.ts'

const byName = { column: 'storage', descending: false }

/** The filtered and sorted storages as the URL asks for them, and functions to change that. */
export function useStorageView() {
  const t = useT()
  const source = useStorages()
  const { search, settled, change } = useAddress()
  const findings = useOwnFindings()
  const all = useMemo(() => toLines(source.rows, findings), [source.rows, findings])
  const shown = useMemo(() => {
    const textOf = (line: StorageLine) =>
      [kindWord(line.kind, t), ...line.content.map((one) => contentWord(one, t))].join('\n')
    return filterLines(all, settled, textOf)
  }, [all, settled, t])
  const sort = useMemo(() => toSort(search.sort, isSortable) ?? byName, [search.sort])
  const grouping = groupings.find((one) => one === search.group) ?? 'none'
  const rows = useMemo(() => arrangeLines(shown, sort, grouping), [shown, sort, grouping])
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
