import type { ClusterState } from '@steward/cluster-state'

type Rows = Pick<ClusterState, 'guests' | 'storages'>

/**
 * Tracks guests and storages that have just appeared. A user may have fewer permissions on them than on the pool or
 * path above them, so they are hidden until the permissions of all users with an open page have been refreshed.
 */
export type NewObjectTracker = {
  /** A counter that grows with each added or removed object and each pool change. */
  readonly count: number
  /** Sets the objects known before this process started, for which all users' permissions have already been read. */
  begin(rows: Rows): void
  /** Processes a new cluster state. `watched`: a user has a stream open that would show new objects at once. */
  observe(rows: Rows, watched: boolean): void
  /** The objects that appeared after `count` had this value: `guest/105`, `storage/pve1/nas`. */
  since(count: number): string[]
  /** Shows the objects up to this count; false if none was hidden. */
  release(count: number): boolean
  /** Objects that are hidden now. */
  readonly held: ReadonlySet<string>
}

export function createNewObjectTracker(): NewObjectTracker {
  let count = 0
  let there = new Map<string, string | null>()
  /** The value of `count` when each object appeared. */
  const came = new Map<string, number>()
  const held = new Set<string>()
  let last: Rows | null = null
  return {
    get count() {
      return count
    },
    begin(rows) {
      if (last === null) there = namesOf(rows)
    },
    observe(rows, watched) {
      const isKnown = last !== null && hasSameNames(last, rows)
      last = rows
      if (isKnown) return
      const now = namesOf(rows)
      const fresh = [...now.keys()].filter((id) => !there.has(id))
      const isSame = now.size === there.size && [...now].every(([id, pool]) => there.get(id) === pool)
      there = now
      if (isSame) return
      count += 1
      for (const id of came.keys()) if (!now.has(id)) came.delete(id)
      for (const id of held) if (!now.has(id)) held.delete(id)
      for (const id of fresh) {
        came.set(id, count)
        if (watched) held.add(id)
      }
    },
    since: (from) => [...came].flatMap(([id, at]) => (at > from ? [id] : [])),
    release(upTo) {
      const before = held.size
      for (const id of held) if ((came.get(id) ?? 0) <= upTo) held.delete(id)
      return held.size < before
    },
    held,
  }
}

/** The fast path, nearly always true: runs for each cluster state without building the names of thousands of guests. */
function hasSameNames(before: Rows, { guests, storages }: Rows): boolean {
  if (before.guests.size !== guests.size || before.storages.size !== storages.size) return false
  for (const [id, { pool }] of guests) if (before.guests.get(id)?.pool !== pool) return false
  for (const id of storages.keys()) if (!before.storages.has(id)) return false
  return true
}

/** The names of all objects, each guest with its pool, which can affect permissions. */
const namesOf = ({ guests, storages }: Rows): Map<string, string | null> =>
  new Map([
    ...[...guests.values()].map(({ id, pool }) => [`guest/${id}`, pool] as const),
    ...[...storages.keys()].map((id) => [`storage/${id}`, null] as const),
  ])
