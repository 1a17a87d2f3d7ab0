/** How many connections may fail before an endpoint is paused. */
const failuresToPause = 2
const firstPauseMs = 5_000
const longestPauseMs = 60_000
/** Pauses grow slowly, so that an endpoint that was down for half a minute is retried within ten seconds. */
const growth = 1.5

export type BreakerState = 'untried' | 'ok' | 'failing' | 'paused' | 'trial'

/** The circuit breaker of one endpoint. Times are in milliseconds, on the caller's clock. */
export type CircuitBreaker = {
  state(now: number): BreakerState
  pausedUntil(): number | null
  /** Whether a request may be sent. False during a pause; afterwards, exactly one caller may send a trial request. */
  admit(now: number): boolean
  succeeded(): void
  failed(now: number): void
  /** Records an aborted attempt. It says nothing about the endpoint, so another trial request is allowed. */
  undecided(): void
}

/**
 * A breaker that pauses after 2 consecutive failures for 5 s, growing to 60 s, with one trial at the end of each pause.
 */
export function createCircuitBreaker(): CircuitBreaker {
  let tried = false
  let failures = 0
  let pauseMs = 0
  let until: number | null = null
  let trial = false
  return {
    state(now) {
      if (trial) return 'trial'
      if (until !== null && now < until) return 'paused'
      if (failures > 0) return 'failing'
      return tried ? 'ok' : 'untried'
    },
    pausedUntil: () => until,
    admit(now) {
      if (until === null) return true
      if (now < until || trial) return false
      trial = true
      return true
    },
    succeeded() {
      tried = true
      failures = 0
      pauseMs = 0
      until = null
      trial = false
    },
    failed(now) {
      tried = true
      // Requests that were sent before the pause give no new information.
      if (until !== null && !trial) return
      failures += 1
      if (failures < failuresToPause) return
      pauseMs = pauseMs === 0 ? firstPauseMs : Math.min(pauseMs * growth, longestPauseMs)
      until = now + pauseMs
      trial = false
    },
    undecided() {
      trial = false
    },
  }
}
