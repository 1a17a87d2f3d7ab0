import type { FindingRow, CollectionName, Collections, Patch } from '@steward/contracts'
import { diffRows, type ClusterState } from '@steward/cluster-state'
import { fullAccess, type AccessFilter } from '../../pve/permissions/visibility.ts'
import { vmidOfFinding } from '../../health/problems/finding-lifecycle.ts'
import { createRedactor, type Redactor } from './redact.ts'

export const collectionNames: readonly CollectionName[] = ['guests', 'nodes', 'storages', 'tasks', 'findings']

/** The data of the lists: the cluster state and the problems found in it. */
export type CollectionSource = Pick<ClusterState, 'guests' | 'nodes' | 'storages' | 'tasks'> & {
  findings: ReadonlyMap<string, FindingRow>
  /** New guests and storages (`guest/105`) that are not shown to anybody yet. */
  held?: ReadonlySet<string>
  /** VMIDs that may have passed to another guest: addresses and problems may be those of the former one. */
  unconfirmed?: Pick<ReadonlySet<string>, 'has'>
}
const nothingRemembered = {
  address: null,
  addresses: [],
  webPage: null,
  pageCheck: null,
  proposedWebPage: null,
  lastBackup: null,
}

type Lists = { [N in CollectionName]: ReadonlyMap<string, Collections[N]> }
type AnyPatch = { collection: CollectionName; patch: Patch<Collections[CollectionName]> }

/**
 * The filtered lists for users with the same access. Each list has its own version and is cached in serialised form
 * until it changes, so that a thousand requests for 5,000 guests need one serialisation. A new read time alone does not
 * invalidate it.
 */
export type FilteredCollections = {
  readonly access: AccessFilter
  versions(): Record<CollectionName, number>
  /** The complete list as JSON. */
  bytes(name: CollectionName): Buffer
  rows<N extends CollectionName>(name: N): Collections[N][]
  /** Applies a new cluster state, and returns the patches for this view. */
  update(shown: CollectionSource, readAt: number | null): AnyPatch[]
  usedAt: number
}

export function createFilteredCollections(
  access: AccessFilter,
  shown: CollectionSource,
  readAt: number | null,
  now: number,
): FilteredCollections {
  const redacted = new WeakMap<object, object | null>()
  let unnamed = { key: '', rows: new WeakMap<object, object | null>() }
  let lists = filterAll(shown)
  let read = readAt
  const versions: Record<CollectionName, number> = { guests: now, nodes: now, storages: now, tasks: now, findings: now }
  const kept = new Map<CollectionName, { readAt: number | null; bytes: Buffer; rows: Buffer }>()

  /** Unchanged rows keep their identity between cluster states, so their filtered versions can be cached. */
  function filter<N extends CollectionName>(
    name: N,
    rows: ReadonlyMap<string, Collections[N]>,
  ): ReadonlyMap<string, Collections[N]> {
    if (access.row[name] === fullAccess.row[name]) return rows
    const seen = new Map<string, Collections[N]>()
    for (const [id, row] of rows) {
      const visible = onceARow(redacted, row, access.row[name])
      if (visible) seen.set(id, visible)
    }
    return seen
  }
  function filterAll(source: CollectionSource): Lists {
    const guests = withoutHeld('guest', filter('guests', source.guests), source.held)
    const storages = withoutHeld('storage', filter('storages', source.storages), source.held)
    const nodes = filter('nodes', source.nodes)
    const tasks = filter('tasks', source.tasks)
    if (access.seesAll && !source.held?.size)
      return { guests, storages, nodes, tasks, findings: filter('findings', source.findings) }
    const names = createRedactor(source, { guests, storages }, source.nodes.keys())
    return {
      guests: new Map(
        [...guests].map(([id, row]) => [id, isUnconfirmed(source, id) ? { ...row, ...nothingRemembered } : row]),
      ),
      storages,
      nodes,
      tasks: new Map([...tasks].filter(([, task]) => !names.hides(task.subject))),
      findings: findingsFor(source, names, guests),
    }
  }

  function isUnconfirmed({ unconfirmed }: CollectionSource, vmid: string): boolean {
    return !access.seesAll && (unconfirmed?.has(vmid) ?? false)
  }

  function findingsFor(
    source: CollectionSource,
    names: Redactor,
    guests: Lists['guests'],
  ): CollectionSource['findings'] {
    // The finding of a guest that is not listed may be that of a removed one, whose VMID the user has now.
    const isOfAnother = (vmid: string | null) =>
      !access.seesAll && vmid !== null && (!guests.has(vmid) || isUnconfirmed(source, vmid))
    if (names.key !== unnamed.key) unnamed = { key: names.key, rows: new WeakMap() }
    const shown = new Map<string, FindingRow>()
    for (const [id, row] of filter('findings', source.findings))
      if (!source.held?.has(`${row.subject.kind}/${row.subject.id}`) && !isOfAnother(vmidOfFinding(row))) {
        const bare = onceARow(unnamed.rows, row, (finding) => names.finding(finding))
        if (bare) shown.set(id, bare)
      }
    // The id of a finding's cause names the subject of that cause.
    for (const [id, row] of shown)
      if (row.under !== null && !shown.has(row.under)) shown.set(id, { ...row, under: null })
    return shown
  }

  return {
    access,
    usedAt: now,
    versions: () => ({ ...versions }),
    bytes(name) {
      const held = kept.get(name)
      if (held?.readAt === read) return held.bytes
      const rows = held?.rows ?? Buffer.from(JSON.stringify([...lists[name].values()]))
      // The JSON of a `CollectionReply`, assembled by hand.
      const start = `{"version":${versions[name]},"readAt":${read},"rows":`
      const bytes = Buffer.concat([Buffer.from(start), rows, Buffer.from('}')])
      kept.set(name, { readAt: read, bytes, rows: bytes.subarray(start.length, -1) })
      return bytes
    },
    rows: (name) => [...lists[name].values()],
    update(next, nextReadAt) {
      const after = filterAll(next)
      const patches: AnyPatch[] = []
      for (const name of collectionNames) {
        const diff = diffRows<Collections[CollectionName]>(lists[name], after[name])
        if (!diff) continue
        const from = versions[name]
        versions[name] = from + 1
        kept.delete(name)
        patches.push({ collection: name, patch: { from, version: from + 1, readAt: nextReadAt, ...diff } })
      }
      lists = after
      read = nextReadAt
      return patches
    },
  }
}

function withoutHeld<Row>(
  kind: 'guest' | 'storage',
  rows: ReadonlyMap<string, Row>,
  held: ReadonlySet<string> | undefined,
): ReadonlyMap<string, Row> {
  return held?.size ? new Map([...rows].filter(([id]) => !held.has(`${kind}/${id}`))) : rows
}

function onceARow<Row extends object>(
  memory: WeakMap<object, object | null>,
  row: Row,
  filterRow: (row: Row) => Row | null,
): Row | null {
  if (memory.has(row)) {
    // Safe cast: the cache is filled only below, with the filter's result for this row.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    return (memory.get(row) ?? null) as Row | null
  }
  const seen = filterRow(row)
  memory.set(row, seen)
  return seen
}
