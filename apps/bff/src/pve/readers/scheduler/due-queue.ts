import type { Clock } from '../../../runtime/clock.ts'

/** The due readings are looked up this often, even if the picture of the cluster is the same. */
const lookAgainMs = { watched: 1000, idle: 60_000 }
/** More than can be read until then. */
const mostKept = 200

type Deps<Turn> = {
  clock: Clock
  watched: () => boolean
  picture: () => unknown
  /** Everything that is due now, the most important first. */
  look: () => Turn[]
  isDue: (turn: Turn) => boolean
  /** The node that has to answer. */
  nodeOf: (turn: Turn) => string
}

/**
 * The next target that is due. With thousands of guests, looking through all of them for each reading took more processor
 * time than the readings.
 */
export function createDueQueue<Turn>({ clock, watched, picture, look, isDue, nodeOf }: Deps<Turn>): () => Turn | null {
  let waiting: Turn[] = []
  let lookedAtMs = -Infinity
  let lookedAt: unknown = null
  let isComplete = false

  function lookUp() {
    lookedAt = picture()
    lookedAtMs = clock.monotonic()
    const due = look()
    isComplete = due.length <= mostKept
    waiting = inOrder(due.slice(0, mostKept)).toReversed()
  }

  /** While no page is open, one node after the other answers all its questions, over a single connection. */
  const inOrder = (due: Turn[]) => (watched() ? due : [...Map.groupBy(due, nodeOf).values()].flat())

  return () => {
    const ageMs = clock.monotonic() - lookedAtMs
    const isOld = ageMs >= lookAgainMs[watched() ? 'watched' : 'idle']
    const isEmpty = waiting.length === 0
    // While no page is open, a new picture matters only when there is nothing left to do.
    const isOutdated = lookedAt !== picture() && (isEmpty || watched())
    if (isOld || isOutdated || (isEmpty && !isComplete)) lookUp()
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) if (isDue(next)) return next
    return null
  }
}
