import type { Clock } from '../../../runtime/clock.ts'

/** How often the list of due readings is recomputed even if the cluster state is unchanged. */
const recheckMs = { watched: 1000, idle: 60_000 }
/** The most due readings to cache: more than can be read before the list is recomputed. */
const maxKept = 200

type Deps<Turn> = {
  clock: Clock
  watched: () => boolean
  clusterState: () => unknown
  /** Everything that is due now, the most important first. */
  listDue: () => Turn[]
  isDue: (turn: Turn) => boolean
  /** The node that has to respond. */
  nodeOf: (turn: Turn) => string
}

/**
 * A queue of due readings. It is cached because, with thousands of guests, scanning them all for each reading took more
 * CPU time than the readings.
 */
export function createDueQueue<Turn>({
  clock,
  watched,
  clusterState,
  listDue: look,
  isDue,
  nodeOf,
}: Deps<Turn>): () => Turn | null {
  let waiting: Turn[] = []
  let listedAtMs = -Infinity
  let listedFor: unknown = null
  let isComplete = false

  function lookUp() {
    listedFor = clusterState()
    listedAtMs = clock.monotonic()
    const due = look()
    isComplete = due.length <= maxKept
    waiting = inOrder(due.slice(0, maxKept)).toReversed()
  }

  /**
   * While no page is open, readings are grouped by node, so that each node serves its requests over a single
   * connection.
   */
  const inOrder = (due: Turn[]) => (watched() ? due : [...Map.groupBy(due, nodeOf).values()].flat())

  return () => {
    const ageMs = clock.monotonic() - listedAtMs
    const isOld = ageMs >= recheckMs[watched() ? 'watched' : 'idle']
    const isEmpty = waiting.length === 0
    // Listing the due targets is costly, so without an open page a new cluster state waits until the queue is empty.
    const isOutdated = listedFor !== clusterState() && (isEmpty || watched())
    if (isOld || isOutdated || (isEmpty && !isComplete)) lookUp()
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) if (isDue(next)) return next
    return null
  }
}
