import type { Recurrence } from '@steward/contracts'
import { suggestCron } from '@steward/pve-format'
import { Cron } from 'croner'
import { AppError } from '../../../runtime/app-error.ts'
import { daySec, zonedTime, zoneOffsetSec } from '../../../runtime/clock.ts'

/** The cron expression is evaluated on local times written as UTC, where every day has the same 24 hours. */
const patternOf = (cron: string): Cron => new Cron(cron, { utcOffset: 0, mode: '5-part' })

/** A local time that daylight saving repeats is its first occurrence, and one that it skips is the end of the gap. */
function instantOf(local: number, timeZone: string): number {
  const candidates = [local - daySec, local + daySec].map((around) => local - zoneOffsetSec(around, timeZone))
  const exact = candidates.filter((at) => at + zoneOffsetSec(at, timeZone) === local)
  if (exact.length > 0) return Math.min(...exact)
  let at = Math.min(...candidates)
  while (at + zoneOffsetSec(at, timeZone) < local) at += 60
  return at
}

type Range = { after: number; until?: number; limit?: number }

/** The times in a range, in Unix seconds. */
export function timesBetween(
  { cron, timeZone }: Recurrence,
  { after, until = Infinity, limit = Infinity }: Range,
): number[] {
  const pattern = patternOf(cron)
  const times: number[] = []
  let local = pattern.nextRun(new Date((after + zoneOffsetSec(after, timeZone)) * 1000))
  for (; local && times.length < limit; local = pattern.nextRun(local)) {
    const at = instantOf(local.getTime() / 1000, timeZone)
    if (at > until) break
    if (at > (times.at(-1) ?? after)) times.push(at)
  }
  return times
}

export const nextTime = (recurrence: Recurrence, after: number): number | null =>
  timesBetween(recurrence, { after, limit: 1 })[0] ?? null

const maxCounted = 100
/** Steward may have been off for months, so the newest time is searched from the end. */
const lookBackSec = [3600, daySec, 8 * daySec, 32 * daySec, Infinity]

/** The newest time that is due, given that `first` is, and how many have passed before it. */
export function dueTimes(recurrence: Recurrence, first: number, now: number): { dueAt: number; missedBefore: number } {
  const later = timesBetween(recurrence, { after: first, until: now, limit: maxCounted })
  if (later.length < maxCounted) return { dueAt: later.at(-1) ?? first, missedBefore: later.length }
  for (const sec of lookBackSec) {
    const dueAt = timesBetween(recurrence, { after: Math.max(first, now - sec), until: now }).at(-1)
    if (dueAt !== undefined) return { dueAt, missedBefore: maxCounted }
  }
  return { dueAt: first, missedBefore: maxCounted }
}

/** A time in the schedule's zone as `20261227-2300`. */
export const localLabel = (at: number, timeZone: string): string =>
  zonedTime(at, timeZone).toString().slice(0, 16).replaceAll(/[-:]/g, '').replace('T', '-')

export function assertValidRecurrence({ cron, timeZone }: Recurrence): void {
  try {
    zonedTime(0, timeZone)
  } catch {
    throw new AppError('bad-input', `"${timeZone}" is not a time zone. Use a name such as Europe/Berlin.`, {
      fields: { timeZone: 'unknown' },
      reason: { key: 'schedule-time-zone', params: { name: timeZone } },
    })
  }
  try {
    // The library would also accept a single date.
    if (cron.trim().split(/\s+/).length !== 5) throw new RangeError('not five fields')
    patternOf(cron)
  } catch {
    const suggestion = suggestCron(cron)
    const example = suggestion === null ? ', such as "0 23 * * 1-5"' : `. Write it as "${suggestion}"`
    throw new AppError('bad-input', `The cron expression needs five valid fields${example}.`, {
      fields: { cron: 'invalid' },
      reason: { key: 'schedule-cron' },
    })
  }
}
