import type { GuestRow, NodeLoadSeries, NodeRow } from '@steward/contracts'
import { nodeVerdict } from '@steward/verdicts'
import { usageFraction } from '../../cluster/index.ts'
import { type Sort, sortRows, type SortValue } from '../../ui/index.ts'

export const nodeFilters = ['online', 'cut-off', 'away', 'stalled', 'maintenance', 'ghost', 'unknown'] as const
export type NodeFilterState = (typeof nodeFilters)[number]

/** Each node is counted once; what is not known is never counted as online. */
export function nodeFilterStateOf(node: NodeRow): NodeFilterState {
  const { reason, isMember } = nodeVerdict(node)
  if (reason === 'removed') return 'ghost'
  if (isMember === null) return 'unknown'
  if (!isMember) return reason === 'cut-off' ? 'cut-off' : 'away'
  if (node.stalledSince !== null || node.unknown === 'statistics-stalled') return 'stalled'
  return node.maintenance ? 'maintenance' : 'online'
}

export type NodeLine = {
  node: NodeRow
  /** null while the guests or the state of one of them are unknown. */
  running: number | null
  all: number | null
  history: NodeLoadSeries | undefined
}

export function toNodeLines(
  nodes: readonly NodeRow[],
  guests: readonly GuestRow[] | null,
  history: readonly NodeLoadSeries[],
): NodeLine[] {
  const counts = new Map<string, { running: number | null; all: number }>()
  for (const guest of guests ?? []) {
    if (guest.template) continue
    const count = counts.get(guest.node) ?? { running: 0, all: 0 }
    count.all += 1
    if (guest.unknown !== null || guest.state === 'unknown') count.running = null
    else if (guest.state === 'running' && count.running !== null) count.running += 1
    counts.set(guest.node, count)
  }
  const none = guests === null ? { running: null, all: null } : { running: 0, all: 0 }
  const byNode = new Map(history.map((row) => [row.node, row]))
  return nodes.map((node) => ({
    node,
    ...(counts.get(node.name) ?? none),
    history: byNode.get(node.name),
  }))
}

type Filter = { readonly q?: string | undefined; readonly state?: string | undefined }

export function filterNodeLines(lines: readonly NodeLine[], { q = '', state }: Filter): readonly NodeLine[] {
  const terms = q.toLowerCase().split(/\s+/).filter(Boolean)
  return lines.filter(({ node }) => {
    if (state !== undefined && nodeFilterStateOf(node) !== state) return false
    const text = [node.name, node.address, node.version, node.kernel, node.cpuModel].join('\n').toLowerCase()
    return terms.every((word) => text.includes(word))
  })
}

const values: Readonly<Record<string, (line: NodeLine) => SortValue>> = {
  node: ({ node }) => node.name,
  state: ({ node }) => nodeFilters.indexOf(nodeFilterStateOf(node)),
  cpu: ({ node }) => node.cpu,
  memory: ({ node }) => usageFraction(node.memory, node.memoryMax),
  load: ({ node }) => node.load,
  guests: ({ all }) => all,
  // Negated, so that the earliest start sorts as the longest uptime.
  up: ({ node }) => (node.startedAt === null ? null : -node.startedAt),
  version: ({ node }) => node.version,
  votes: ({ node }) => node.votes,
}
export const isSortable = (column: string): boolean => column in values

export function sortNodeLines(lines: readonly NodeLine[], sort: Sort): NodeLine[] {
  const valueOf = values[sort.column]
  return valueOf ? sortRows(lines, valueOf, sort.descending) : [...lines]
}
