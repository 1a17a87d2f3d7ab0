import { unixSeconds, type Clock } from './clock.ts'

/** NTP corrects smaller differences, and no reading depends on them. */
const jumpMs = 5000

/** Notices when the wall clock is set, by comparing it with the monotonic clock. */
export type ClockJumpDetector = {
  /** By how many seconds the wall clock was set since the last call (negative: back); null if it was not. */
  takeJump(): number | null
  /**
   * The time from which retention counts (Unix seconds). Deleting cannot be undone, so the earliest of all known clocks
   * applies: a wall clock that is years ahead must not delete the history.
   */
  retentionNow(): number
}

/** `nodeOffsets`: how many seconds each node's clock is ahead of Steward's. */
export function createClockJumpDetector(clock: Clock, nodeOffsets: () => readonly number[]): ClockJumpDetector {
  const offsetNow = () => clock.now() - clock.monotonic()
  const startOffset = offsetNow()
  let lastOffset = startOffset
  return {
    takeJump() {
      const changeMs = offsetNow() - lastOffset
      lastOffset += changeMs
      return Math.abs(changeMs) < jumpMs ? null : Math.round(changeMs / 1000)
    },
    retentionNow: () =>
      unixSeconds(clock) + Math.min(0, Math.round((startOffset - offsetNow()) / 1000), ...nodeOffsets()),
  }
}
