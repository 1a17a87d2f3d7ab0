import type { GuestRow } from '@steward/contracts'
import { guestCountBucketOf } from '../../cluster/index.ts'
import { type Sort, sortRows, type SortValue } from '../../ui/index.ts'

const groupings = ['node', 'pool', 'tag', 'state', 'none'] as const
export type Grouping = (typeof groupings)[number]

/** A single node needs no heading. */
export const groupingsFor = (nodes: number): readonly Grouping[] =>
  groupings.filter((grouping) => grouping !== 'node' || nodes > 1)

export const toGrouping = (text: string | undefined, nodes: number): Grouping =>
  groupingsFor(nodes).find((grouping) => grouping === text) ?? (nodes > 1 ? 'node' : 'none')

/** The group of a guest; '' for those that belong to none. A guest with several tags belongs to its first. */
export function groupOf(guest: GuestRow, grouping: Grouping): string {
  switch (grouping) {
    case 'node':
      return guest.node
    case 'pool':
      return guest.pool ?? ''
    case 'tag':
      return guest.tags[0] ?? ''
    case 'state':
      return guestCountBucketOf(guest)
    case 'none':
      return ''
  }
}

const stateRank = ['trouble', 'unknown', 'busy', 'paused', 'running', 'stopped', 'off', 'templates']

const values: Readonly<Record<string, (guest: GuestRow) => SortValue>> = {
  name: (guest) => guest.name ?? guest.id,
  id: (guest) => guest.vmid,
  state: (guest) => stateRank.indexOf(guestCountBucketOf(guest)),
  node: (guest) => guest.node,
  pool: (guest) => guest.pool,
  // 192.168.1.9 comes before 192.168.1.10.
  address: ({ address }) => address && address.text.replaceAll(/\d+/g, (segment) => segment.padStart(3, '0')),
  web: ({ webPage }) => webPage?.split('/')[2] ?? null,
  // Failures and guests without a backup come first.
  backup: ({ lastBackup }) => lastBackup && (lastBackup.failed ? -1 : (lastBackup.at ?? 0)),
  tags: (guest) => guest.tags[0] ?? null,
  cpu: (guest) => guest.cpu,
  memory: (guest) => (guest.memory === null || !guest.memoryMax ? null : guest.memory / guest.memoryMax),
  disk: (guest) => guest.diskMax,
  // Negated, so that the earliest start sorts as the longest uptime.
  up: (guest) => (guest.startedAt === null ? null : -guest.startedAt),
}
export const isSortable = (column: string): boolean => column in values

export function toSort(text: string | undefined): Sort {
  const descending = text?.startsWith('-') ?? false
  const column = descending ? (text ?? '').slice(1) : (text ?? 'name')
  return isSortable(column) ? { column, descending } : { column: 'name', descending: false }
}

export const fromSort = ({ column, descending }: Sort): string | undefined =>
  column === 'name' && !descending ? undefined : `${descending ? '-' : ''}${column}`

/** Sorts the guests within groups. The order of the groups is fixed, and guests without one come last. */
export function sortAndGroupGuests(guests: readonly GuestRow[], sort: Sort, grouping: Grouping): GuestRow[] {
  const valueOf = values[sort.column] ?? values['name']
  const sorted = valueOf ? sortRows(guests, valueOf, sort.descending) : [...guests]
  if (grouping === 'none') return sorted
  const groups = [...Map.groupBy(sorted, (guest) => groupOf(guest, grouping))]
  const ordered = sortRows(
    groups,
    ([group]) => (group === '' ? null : grouping === 'state' ? stateRank.indexOf(group) : group),
    false,
  )
  return ordered.flatMap(([, members]) => members)
}
