/**
 * What is remembered between polls about a guest or node, chiefly when its metrics last changed. pvestatd updates them
 * every 10 s, and PVE repeats the old values in between, or forever if that daemon hangs. Rates are therefore based on
 * the guest's own uptime, and frozen values are detected.
 */
export type UsageSample = {
  uptime: number
  /** The time of the poll in which `uptime` last changed, in Unix seconds. */
  movedAt: number
  /** No change has been seen yet, so the metrics may be much older than `movedAt`. */
  isFirst?: true
  startedAt: number
  counters: IoCounters
  rates: IoRates
}
export type IoCounters = { netIn: number; netOut: number; diskRead: number; diskWrite: number }
export type IoRates = { [K in keyof IoCounters]: number | null }

/**
 * Metrics arrive every 10 s. If the clock advanced this much more than the uptime, the clock must have been set
 * forward.
 */
const clockWasSetSec = 12

const noRates: IoRates = { netIn: null, netOut: null, diskRead: null, diskWrite: null }

/**
 * Updates the tracked sample of a guest or node. `uptime` is in seconds. The earliest computed start time is kept,
 * because metrics are up to 10 s old and `now - uptime` can only be too late. The exception is a clock that was slow
 * until now: then the kept time is too early, and would make every running guest look unresponsive.
 */
export function updateUsageSample(
  before: UsageSample | undefined,
  uptime: number,
  counters: IoCounters,
  now: number,
): UsageSample {
  const fresh = now - uptime
  if (!before || uptime < before.uptime) {
    return { uptime, movedAt: now, startedAt: fresh, counters, rates: noRates, ...(!before && { isFirst: true }) }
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

/** A counter that decreased was reset by a migration or a QEMU restart, so report no rate instead of a negative one. */
const rate = (from: number, to: number, seconds: number) => (to >= from ? (to - from) / seconds : null)
