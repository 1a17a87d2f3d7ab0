import { utcOffsetSec } from '@steward/pve-format'

/** The server's only source of time, so that tests can move it. */
export type Clock = {
  /** The wall clock in milliseconds since 1970, for times that are shown, stored or scheduled. It can jump either way. */
  now(): number
  /** Milliseconds that never jump, for intervals, budgets and timeouts. Valid in this process only; 0 is long ago. */
  monotonic(): number
  /** Resolves after `ms`, or at once when the signal aborts. Never rejects. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>
}

/**
 * Sleeps are aligned to multiples of this, so that they end together: waking an idle process costs more than the work
 * it then does.
 */
const togetherMs = 500
/**
 * While no page is open, all non-urgent work is batched at this interval. Two intervals are short enough to detect an
 * event within 15 s.
 */
export const idleIntervalMs = 7000
/** Just after an alignment point, a sleep may be shortened by this much, so that once-a-second work stays in step. */
const earlyMs = 50
export const longestExactSleepMs = 299

/**
 * The duration of a sleep that starts at `atMs` (monotonic), adjusted so that it ends together with others. Short
 * sleeps are exact.
 */
export function alignedSleepMs(ms: number, atMs: number): number {
  if (ms <= longestExactSleepMs) return ms
  if (ms % idleIntervalMs === 0) return Math.round((atMs + ms) / idleIntervalMs) * idleIntervalMs - atMs
  return Math.ceil((atMs + ms - earlyMs) / togetherMs) * togetherMs - atMs
}

/** Far from 0 and from the wall clock, so that a comparison of the two clocks fails at once and not only after a jump. */
const monotonicOriginMs = 1e11

export const systemClock: Clock = {
  now: () => Date.now(),
  monotonic: () => monotonicOriginMs + performance.now(),
  sleep: (ms, signal) =>
    new Promise((done) => {
      if (signal?.aborted) return done()
      const finish = () => {
        clearTimeout(timer)
        signal?.removeEventListener('abort', finish)
        done()
      }
      const timer = setTimeout(finish, alignedSleepMs(ms, performance.now()))
      timer.unref()
      signal?.addEventListener('abort', finish, { once: true })
    }),
}

/** Unix seconds, the unit on the wire. */
export const unixSeconds = (clock: Pick<Clock, 'now'>) => Math.floor(clock.now() / 1000)

/** The age of a wall-clock time. One in the future was taken before the clock was set back, and may be of any age. */
export function ageMs(clock: Pick<Clock, 'now'>, atMs: number): number {
  const age = clock.now() - atMs
  return age < 0 ? Infinity : age
}

export const hourSec = 3600
export const daySec = 24 * hourSec
export const hourMs = hourSec * 1000
export const dayMs = daySec * 1000

const utcTime = (at: number): Temporal.PlainDateTime =>
  Temporal.Instant.fromEpochMilliseconds(Math.floor(at * 1000))
    .toZonedDateTimeISO('UTC')
    .toPlainDateTime()

/** From Intl, because it has validated the stored zones, and knows some that Temporal lacks, such as JST. */
export function zoneOffsetSec(at: number, timeZone: string): number {
  const offset = utcOffsetSec(at, timeZone)
  if (offset === null) throw new RangeError(`Unknown time zone: ${timeZone}`)
  return offset
}

/** Unix seconds as a time in a zone. */
export const zonedTime = (at: number, timeZone: string): Temporal.PlainDateTime =>
  utcTime(at + zoneOffsetSec(at, timeZone))

/** The server's local time. Its zone may have no name, as with an empty `TZ` or `CST-8`. */
export const localTime = (at: number): Temporal.PlainDateTime =>
  utcTime(at - 60 * new Date(at * 1000).getTimezoneOffset())
