import type { GuestRow, SavePointRow } from '@steward/contracts'
import type { PveApi } from '@steward/pve-client'
import { savePointOf, type SavePoint } from '@steward/runbooks'
import type { Actor } from '../../users/access/actor.ts'
import { storedSavePoints } from '../runs/reader/save-points.ts'
import type { RunStore } from '../../data/store/tables/runs.ts'

/** This many guests are read at a time: a node has only three workers for all its users. */
const atOnce = 4

/**
 * Lists the save points, based on the snapshots that exist in PVE. Only guests known to have been in one are read: from
 * stored runs, or from the last reading of all snapshots, which also covers a former installation.
 */
export async function listSavePoints({
  actor,
  store,
}: {
  actor: Actor
  store: Pick<RunStore, 'ofRunbooks'>
}): Promise<SavePointRow[]> {
  const { cluster, clusterView, auth } = actor
  const chosen = new Map<string, Chosen>()
  const add = (point: SavePoint, vmids: readonly number[]) => {
    const known = chosen.get(point.name)?.vmids ?? []
    chosen.set(point.name, { point, vmids: new Set([...known, ...vmids]) })
  }
  const stored = await storedSavePoints(store, cluster.record.id, clusterView)
  for (const { point, vmids } of stored) add(point, vmids)
  for (const [id, { value }] of clusterView.poller.gathered().inputs.snapshots.read)
    for (const point of value.flatMap((snapshot) => savePointOf(snapshot) ?? [])) add(point, [Number(id)])

  const { guests } = clusterView.poller.clusterState()
  const rows = [...new Set([...chosen.values()].flatMap(({ vmids }) => [...vmids]))].flatMap((vmid) => {
    const row = guests.get(String(vmid))
    return (row && clusterView.view.access.row.guests(row)) ?? []
  })
  const read = await readAll(
    rows.filter(({ template }) => !template),
    cluster.api(auth),
  )
  const seen = new Set(clusterView.view.rows('storages').map(({ storage }) => storage))
  const storagesOf = (name: string) =>
    stored.findLast(({ point }) => point.name === name)?.storages.filter((storage) => seen.has(storage)) ?? []
  return [...chosen.values()]
    .flatMap((point) => toRow(point, read) ?? [])
    .map((row) => ({ ...row, storages: storagesOf(row.name) }))
    .toSorted((point, other) => other.at - point.at)
}

type Chosen = { point: SavePoint; vmids: ReadonlySet<number> }
/** `points`: null if the snapshots could not be read. */
type Read = { row: GuestRow; points: SavePoint[] | null }

async function readAll(rows: readonly GuestRow[], api: PveApi): Promise<Read[]> {
  const read: Read[] = []
  for (let from = 0; from < rows.length; from += atOnce)
    read.push(
      ...(await Promise.all(
        rows.slice(from, from + atOnce).map(async (row) => ({ row, points: await readOne(row, api) })),
      )),
    )
  return read
}

async function readOne({ kind, node, vmid }: GuestRow, api: PveApi): Promise<SavePoint[] | null> {
  const answer = await api.call(kind === 'qemu' ? 'qemuSnapshots' : 'lxcSnapshots', { node, vmid }).catch(() => null)
  return (
    answer && answer.data.flatMap((snapshot) => (snapshot.snapstate === undefined ? (savePointOf(snapshot) ?? []) : []))
  )
}

/** Builds a save point's row; null if none of its snapshots is left. */
function toRow({ point, vmids }: Chosen, read: readonly Read[]): Omit<SavePointRow, 'storages'> | null {
  const own = Map.groupBy(
    read.filter(({ row }) => vmids.has(row.vmid)),
    ({ points }) => (points === null ? 'unread' : points.some(({ name }) => name === point.name) ? 'saved' : 'missing'),
  )
  const named = (which: 'saved' | 'missing' | 'unread') =>
    (own.get(which) ?? []).map(({ row }) => ({ vmid: row.vmid, name: row.name ?? row.id }))
  const [guests, unread] = [named('saved'), named('unread')]
  const snapshots = (own.get('saved') ?? []).flatMap(
    ({ points }) => points?.find(({ name }) => name === point.name) ?? [],
  )
  // A save point expires as long as one of its snapshots does.
  const current = snapshots.find(({ isKept }) => !isKept) ?? snapshots[0] ?? point
  return guests.length + unread.length === 0 ? null : { ...current, guests, missing: named('missing'), unread }
}
