import type { GuestRow } from '@steward/contracts'
import { useCallback, useDeferredValue, useMemo } from 'react'
import { guestCountBucketOf, worstFindingTone, useGuests, useFindingsBySubject } from '../../cluster/index.ts'
import { useUrlSearch } from '../../routes/index.ts'
import type { Sort } from '../../ui/index.ts'
import {
  asksForTemplates,
  filterGuests,
  type FilterKey,
  type GuestFilter,
  splitFilterValues,
  guestListViews,
} from './filter.ts'
import { sortAndGroupGuests, fromSort, type Grouping, toGrouping, toSort } from './sort-and-group.ts'

/** The filtered and sorted guests as the URL asks for them, and functions to change that. */
export function useGuestView() {
  const { search, settled, change } = useUrlSearch()
  const source = useGuests()
  // Typing stays fast while thousands of rows are filtered and drawn.
  const settledRows = useDeferredValue(source.rows)
  // Do not defer the first rows, or the list would briefly claim to be empty.
  const rows = settledRows.length === 0 ? source.rows : settledRows
  const { q, state, node, tag, pool, kind } = settled
  const findings = useFindingsBySubject()
  const hasProblem = useCallback(
    (guest: GuestRow) =>
      guestCountBucketOf(guest) === 'trouble' ||
      guest.lastBackup?.failed === true ||
      worstFindingTone(findings.guest(guest)) !== undefined,
    [findings],
  )
  const withTemplates = asksForTemplates(withoutEmpty({ q, state }))
  const all = useMemo(() => (withTemplates ? rows : rows.filter(({ template }) => !template)), [rows, withTemplates])
  const inAnyState = useMemo(
    () => filterGuests(all, withoutEmpty({ q, node, tag, pool, kind }), hasProblem),
    [all, q, node, tag, pool, kind, hasProblem],
  )
  const shown = useMemo(
    () => filterGuests(inAnyState, withoutEmpty({ state }), hasProblem),
    [inAnyState, state, hasProblem],
  )
  const counts = useMemo(
    () => ({
      all: inAnyState.length,
      problems: inAnyState.filter(hasProblem).length,
      stopped: filterGuests(inAnyState, { state: guestListViews.stopped }).length,
    }),
    [inAnyState, hasProblem],
  )
  const nodes = useMemo(() => new Set(source.rows.map((guest) => guest.node)).size, [source.rows])
  const grouping = toGrouping(search.group, nodes)
  const sort = useMemo(() => toSort(search.sort), [search.sort])
  const arranged = useMemo(() => sortAndGroupGuests(shown, sort, grouping), [shown, sort, grouping])
  const setValues = (key: FilterKey, values: readonly string[]) =>
    change({ [key]: values.length === 0 ? undefined : [...new Set(values)].join(',') })
  return {
    source,
    search,
    /** All guests, before filtering. */
    all,
    rows: arranged,
    counts,
    nodes,
    hasProblem,
    grouping,
    sort,
    setSort: (next: Sort) => change({ sort: fromSort(next) }),
    setGrouping: (next: Grouping) => change({ group: next }),
    setWords: (searchText: string) => change({ q: searchText }),
    add: (key: FilterKey, value: string, searchText?: string) =>
      change({
        [key]: [...new Set([...splitFilterValues(search[key]), value])].join(','),
        ...(searchText === undefined ? {} : { q: searchText }),
      }),
    setValues,
    clear: () =>
      change({ q: undefined, state: undefined, node: undefined, tag: undefined, pool: undefined, kind: undefined }),
  }
}

export type GuestView = ReturnType<typeof useGuestView>

function withoutEmpty(filter: { [K in keyof GuestFilter]?: GuestFilter[K] | undefined }): GuestFilter {
  const given: GuestFilter = {}
  for (const key of ['q', 'state', 'node', 'tag', 'pool', 'kind'] as const) {
    const value = filter[key]
    if (value !== undefined) given[key] = value
  }
  return given
}
