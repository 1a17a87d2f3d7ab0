import type { Clock } from '../../runtime/clock.ts'

/** Requests within this time share one reading, whichever client they come from. */
const freshMs = 1000
/** Enough to ask a lost node for its own view, and well below the ten seconds after which Prometheus gives up. */
const waitMs = 4000

type Deps = {
  clock: Clock
  signal: AbortSignal
  /** When the members were last read (monotonic clock); null if they cannot be read now. */
  readAtMs: () => number | null
  /** Whether a node has dropped out and the previous cluster state is shown until it has been queried. */
  isUndecided: () => boolean
  requestReading: () => void
}

/** Lets a metrics scrape wait for the cluster's current members, with one call to PVE for all waiting clients. */
export function createFreshMembersReader({ clock, signal, readAtMs, isUndecided, requestReading }: Deps) {
  let waiting: { sinceMs: number; done: Promise<void>; end: AbortController } | null = null
  const isKnown = (atMs: number) => !isUndecided() && atMs - (readAtMs() ?? Infinity) < freshMs

  return {
    async read(): Promise<void> {
      if (waiting) return waiting.done
      const sinceMs = clock.monotonic()
      if (isKnown(sinceMs)) return
      const end = new AbortController()
      const done = clock.sleep(waitMs, AbortSignal.any([signal, end.signal]))
      waiting = { sinceMs, done, end }
      requestReading()
      await done
      waiting = null
    },
    /** Called after each turn of the reading loop. */
    check(): void {
      if (waiting && isKnown(waiting.sinceMs)) waiting.end.abort()
    },
  }
}
