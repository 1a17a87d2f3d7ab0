import type { GuestRow, NodeRow, StorageRow } from '@steward/contracts'
import type { ClusterState } from '@steward/cluster-state'
import { isStorageActive } from '@steward/verdicts'
import { historyKeyOf, type TrackedObject, type ObjectChange } from '../../data/store/tables/history.ts'

type Now = Pick<TrackedObject, 'kind' | 'id' | 'name' | 'state' | 'node' | 'startedAt'> & {
  fellWithNode: boolean
  isBackedUp?: boolean
}

/** PVE may leave an object out for a moment without removing it. */
export const goneAfterSec = 600
/** PVE may still report the state from before the lock was released for this long. */
const backupTailSec = 30
/** Start times are calculated from rounded metrics. */
const jitterSec = 60

/** A shared storage counts once, whichever node reports it. */
export const storageHistoryId = (row: StorageRow) => (row.shared ? row.storage : row.id)

const ofGuest = (row: GuestRow): Now => ({
  kind: 'guest',
  id: row.id,
  name: row.name ?? row.id,
  state:
    row.unknown === 'node-offline'
      ? 'node-offline'
      : row.unknown !== null
        ? 'unknown'
        : row.state === 'other'
          ? row.rawState
          : row.state,
  node: row.node,
  startedAt: row.startedAt,
  fellWithNode: row.lostWithNode,
  isBackedUp: row.lock === 'backup',
})
const ofNode = (row: NodeRow): Now => ({
  kind: 'node',
  id: row.name,
  name: row.name,
  // The node accepts connections, so it is powered on.
  state: row.state === 'offline' && row.unknown === 'node-silent' ? 'silent' : row.state,
  node: null,
  startedAt: row.startedAt,
  fellWithNode: false,
})
const ofStorage = (row: StorageRow): Now => ({
  kind: 'storage',
  id: storageHistoryId(row),
  name: row.storage,
  state: isStorageActive(row) ? 'available' : 'unknown',
  node: null,
  startedAt: null,
  fellWithNode: false,
})

function* rowsOf({ guests, nodes, storages }: ClusterState, known: ReadonlyMap<string, TrackedObject>): Generator<Now> {
  // Templates have no history, but a guest that has become one must not count as removed.
  for (const row of guests.values()) if (!row.template || known.has(historyKeyOf('guest', row.id))) yield ofGuest(row)
  for (const row of nodes.values()) if (!row.ghost) yield ofNode(row)
  const shared = new Map<string, Now>()
  for (const row of storages.values()) {
    const now = ofStorage(row)
    if (!row.shared) yield now
    // A shared storage is available while at least one node can reach it.
    else if (!shared.has(now.id) || isStorageActive(row)) shared.set(now.id, now)
  }
  yield* shared.values()
}

/**
 * Compares a cluster state with the last known object states. Pure; unchanged entries keep their identity. `lookedAt`
 * is the time of the previous reading.
 */
export function trackObjectStates(
  before: ReadonlyMap<string, TrackedObject>,
  clusterState: ClusterState,
  now: number,
  previousReadAt = 0,
) {
  const next = new Map<string, TrackedObject>()
  const notes: ObjectChange[] = []
  for (const row of rowsOf(clusterState, before)) {
    const key = historyKeyOf(row.kind, row.id)
    const held = before.get(key)
    const backedUpAt = held && backupOf(held, row, now)
    if (held && backedUpAt !== undefined) {
      next.set(key, { ...held, missingSince: null, backedUpAt })
      continue
    }
    const changes = held ? changesOf(held, row, { now, previousReadAt }) : [begun(row, now)]
    if (!held) notes.push({ key, at: now, what: 'new' })
    else if (held.name !== row.name) notes.push({ key, at: now, what: 'named' })
    for (const change of changes) notes.push({ key, what: 'state', ...change })
    const since = changes.at(-1)?.at ?? held?.since ?? now
    const { fellWithNode: _, isBackedUp: _locked, ...seen } = row
    next.set(key, held && isSame(held, row) ? held : { ...seen, since, missingSince: null })
  }
  const removed = removedIn(clusterState)
  for (const [key, held] of before) {
    if (next.has(key)) continue
    const missingSince = held.missingSince ?? now
    const isRemoved = held.kind === 'guest' && (removed.get(held.id) ?? 0) >= held.since
    if (!isRemoved && now - missingSince < goneAfterSec) next.set(key, { ...held, missingSince })
    else notes.push({ key, at: missingSince, what: 'gone' })
  }
  return { next, notes }
}

/**
 * To back up a stopped VM, PVE starts QEMU without running the guest (qemu-server: src/PVE/VZDump/QemuServer.pm).
 * Returns when that was last the case, or undefined for a guest that really runs.
 */
function backupOf(held: TrackedObject, row: Now, now: number): number | undefined {
  if (held.state !== 'stopped' || row.state === 'stopped' || row.node !== held.node) return undefined
  if (row.isBackedUp) return now
  const { backedUpAt } = held
  return backedUpAt !== undefined && now - backedUpAt < backupTailSec ? backedUpAt : undefined
}

/**
 * Whether only a new cluster state, not time alone, can change these objects: none is missing, and no backup has just
 * ended.
 */
export function areObjectStatesSettled(subjects: ReadonlyMap<string, TrackedObject>, now: number): boolean {
  for (const { missingSince, backedUpAt = 0 } of subjects.values())
    if (missingSince !== null || now - backedUpAt < backupTailSec) return false
  return true
}

/** When guests were removed, according to PVE's tasks. */
const removedIn = ({ tasks }: ClusterState) =>
  new Map(
    [...tasks.values()]
      .filter(
        ({ type, state }) => (type === 'qmdestroy' || type === 'vzdestroy') && (state === 'ok' || state === 'warnings'),
      )
      .map(({ subject, endedAt, startedAt }) => [subject, endedAt ?? startedAt]),
  )

const isSame = (held: TrackedObject, row: Now) =>
  held.missingSince === null &&
  held.state === row.state &&
  held.node === row.node &&
  held.name === row.name &&
  held.startedAt === row.startedAt

type Change = { at: number; state: string; node: string | null }

const begun = ({ state, node }: Now, at: number): Change => ({ at, state, node })

const isUp = (state: string) => ['running', 'online'].includes(state)

function changesOf(
  held: TrackedObject,
  row: Now,
  { now, previousReadAt }: { now: number; previousReadAt: number },
): Change[] {
  const { state, node } = row
  const started = row.startedAt !== null && row.startedAt > held.since && row.startedAt <= now ? row.startedAt : null
  if (held.state === state) {
    // On another node the guest has another QEMU process, but a migrated guest kept running.
    const isRestarted =
      held.node === node &&
      isUp(state) &&
      started !== null &&
      held.startedAt !== null &&
      started - held.startedAt > jitterSec &&
      // The old process was still running then: if metrics stop for a while, the calculated start looks later than it
      // was.
      started > previousReadAt - jitterSec
    if (isRestarted) return [{ at: started, state: 'restarted', node }]
    return held.node === node ? [] : [begun(row, now)]
  }
  // A node that was only unreachable returns with its old start time.
  const isNodeRestarted = row.kind === 'node' && isUp(state) && started !== null
  const change = { at: (isUp(state) ? started : null) ?? now, state: isNodeRestarted ? 'restarted' : state, node }
  // The guest has started since its node failed, or is still off, so it did not run in between. That was not known at
  // the time.
  const fell = held.state === 'node-offline' && (row.fellWithNode || (isUp(state) && started !== null))
  return fell ? [{ at: held.since, state: 'stopped', node: held.node }, change] : [change]
}
