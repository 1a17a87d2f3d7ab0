import type { StorageRow } from '@steward/contracts'
import { hasStorageFailed, reportsNoSize, storageVerdict } from '@steward/verdicts'
import { type DistinctStorage, mergeSharedStorages, type FindingsBySubject } from '../../cluster/index.ts'
import { type Sort, sortRows, type SortValue } from '../../ui/index.ts'

/** A storage as users count them, with what each node says about it. */
export type StorageLine = DistinctStorage & {
  content: readonly string[]
  views: readonly StorageRow[]
  /** The colour of its meter. */
  fill: ReturnType<FindingsBySubject['meter']>['tone']
}

export function toStorageLines(rows: readonly StorageRow[], findings: FindingsBySubject): StorageLine[] {
  const views = Map.groupBy(rows, (row) => (row.shared ? row.storage : row.id))
  // A node without data must not hide that another node can use the same storage.
  const wellFirst = rows.toSorted((a, b) => Number(a.unknown !== null) - Number(b.unknown !== null))
  return mergeSharedStorages(wellFirst).map((folded) => {
    const own = views.get(folded.id) ?? []
    // A node without access reports no content, so that of another node is used.
    return {
      ...folded,
      views: own,
      content: own.find(({ content }) => content.length > 0)?.content ?? [],
      fill: findings.meter('storage', folded.fraction).tone,
    }
  })
}

/** The view of a node on which the storage has failed, unless another node can use it. */
export const failedViewOf = (views: readonly StorageRow[]): StorageRow | undefined =>
  views.some((view) => storageVerdict(view).state === 'usable') ? undefined : views.find(hasStorageFailed)

/** The storage works, and only its size is unknown. */
export const lacksOnlySize = (views: readonly StorageRow[]): boolean =>
  views.some((view) => view.unknown === null && reportsNoSize(view))

export const storageFilters = ['unavailable', 'full', 'available', 'unknown'] as const
export type StorageFilterState = (typeof storageFilters)[number]

export const storageFilterStateOf = (line: StorageLine): StorageFilterState =>
  failedViewOf(line.views)
    ? 'unavailable'
    : line.unknown !== null && !lacksOnlySize(line.views)
      ? 'unknown'
      : line.fill !== undefined
        ? 'full'
        : 'available'

type Filter = {
  readonly q?: string | undefined
  readonly state?: string | undefined
  readonly node?: string | undefined
  readonly kind?: string | undefined
  readonly content?: string | undefined
}

/** `textOf` returns the displayed text of a storage, so that a search finds it in the user's language. */
export function filterStorageLines(
  lines: readonly StorageLine[],
  { q = '', state, node, kind, content }: Filter,
  textOf: (line: StorageLine) => string,
): readonly StorageLine[] {
  const terms = q.toLowerCase().split(/\s+/).filter(Boolean)
  return lines.filter((line) => {
    if (state !== undefined && storageFilterStateOf(line) !== state) return false
    if (node !== undefined && !line.nodes.includes(node)) return false
    if (kind !== undefined && line.kind !== kind) return false
    if (content !== undefined && !line.content.includes(content)) return false
    const text = [textOf(line), line.storage, ...line.nodes, line.kind, ...line.content].join('\n').toLowerCase()
    return terms.every((word) => text.includes(word))
  })
}

export const groupings = ['none', 'node', 'kind'] as const
export type Grouping = (typeof groupings)[number]

/** '' for the storages that belong to no single node. */
export const groupOf = (line: StorageLine, grouping: Grouping): string =>
  grouping === 'node' ? (line.shared ? '' : line.node) : grouping === 'kind' ? (line.kind ?? '') : ''

const values: Readonly<Record<string, (line: StorageLine) => SortValue>> = {
  storage: ({ storage, node }) => `${storage} ${node}`,
  kind: ({ kind }) => kind,
  // A storage that has failed has no room at all.
  filled: ({ fraction, views }) => (failedViewOf(views) ? Number.MAX_VALUE : fraction),
  used: ({ used }) => used,
  content: ({ content }) => content.length,
  seen: (line) => line.views.filter(({ unknown }) => unknown === null).length,
}
export const isSortable = (column: string): boolean => column in values

export function sortAndGroupStorages(lines: readonly StorageLine[], sort: Sort, grouping: Grouping): StorageLine[] {
  const valueOf = values[sort.column]
  const sorted = valueOf ? sortRows(lines, valueOf, sort.descending) : [...lines]
  if (grouping === 'none') return sorted
  const groups = [...Map.groupBy(sorted, (line) => groupOf(line, grouping))]
  // Shared storages come first, as every node uses them.
  return sortRows(groups, ([group]) => group, false).flatMap(([, members]) => members)
}
