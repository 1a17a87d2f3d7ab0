/**
 * The data to remember between two readings: when the values of a guest or node last changed. PVE updates them every 10
 * s (pvestatd) and repeats the old ones in between, or for ever if that daemon hangs. Therefore rates are based on the
 * guest's own uptime, and values that no longer change are noticed.
 */
export type Motion = {
  uptime: number
  /** Unix seconds of the reading in which `uptime` last changed. */
  movedAt: number
  startedAt: number
  counters: Counters
  rates: Rates
}
export type Counters = { netIn: number; netOut: number; diskRead: number; diskWrite: number }
export type Rates = { [K in keyof Counters]: number | null }

/**
 * Values arrive every 10 s: if more time has passed between two of them than the uptime has increased, the clock was
 * put forward.
 */
const clockWasSetSec = 12

const noRates: Rates = { netIn: null, netOut: null, diskRead: null, diskWrite: null }

/**
 * Follows one guest or node from reading to reading. `uptime` is in seconds. The start time is the earliest one that
 * was calculated: a reading is up to 10 s old, so `now - uptime` can only be too late. If the clock was slow until now,
 * that time was too early, and every running guest would seem to have been unresponsive since then.
 */
export function follow(before: Motion | undefined, uptime: number, counters: Counters, now: number): Motion {
  const fresh = now - uptime
  if (!before || uptime < before.uptime) {
    return { uptime, movedAt: now, startedAt: fresh, counters, rates: noRates }
  }
  if (uptime === before.uptime) return before
  const seconds = uptime - before.uptime
  const clockWasSet = now - before.movedAt - seconds > clockWasSetSec
  return {
    uptime,
    movedAt: now,
    startedAt: clockWasSet ? fresh : Math.min(before.startedAt, fresh),
    counters,
    rates: {
      netIn: rate(before.counters.netIn, counters.netIn, seconds),
      netOut: rate(before.counters.netOut, counters.netOut, seconds),
      diskRead: rate(before.counters.diskRead, counters.diskRead, seconds),
      diskWrite: rate(before.counters.diskWrite, counters.diskWrite, seconds),
    },
  }
}

/** A counter that has decreased was reset (migration, restart of QEMU): no rate instead of a negative one. */
const rate = (from: number, to: number, seconds: number) => (to >= from ? (to - from) / seconds : null)
