import type { BackupEvent, BackupRow } from './backup-rows.ts'

/** `day` is noon of the day on which the night ends. */
export type Night = { day: number; from: number; until: number }
export type NightState = 'kept' | 'succeeded' | 'pruned' | 'failed' | 'none' | 'unknown'

export const nightCount = 14
/** A job that starts in the evening and ends after midnight stays in one night. */
const firstHour = 18

/** The night that a time belongs to, or one before it, in the browser's time zone. */
export function nightOf(time: number, nightsBack = 0): Night {
  const at = new Date(time * 1000)
  const day = at.getDate() + Number(at.getHours() >= firstHour) - nightsBack
  const hourOf = (date: number, hour: number) => new Date(at.getFullYear(), at.getMonth(), date, hour).getTime() / 1000
  return { day: hourOf(day, 12), from: hourOf(day - 1, firstHour), until: hourOf(day, firstHour) }
}

/** A time in the last night to show. The coming one is only shown once it has a backup. */
export function lastNightShown(now: number, newestEventAt: number): number {
  const tonight = nightOf(now)
  const hasBegun = new Date(now * 1000).getHours() < firstHour || newestEventAt >= tonight.from
  return hasBegun ? tonight.day : nightOf(now, 1).day
}

/** Oldest first. */
export const nightsUntil = (last: number): Night[] =>
  Array.from({ length: nightCount }, (_, index) => nightOf(last, nightCount - 1 - index))

export const eventsIn = ({ events }: Pick<BackupRow, 'events'>, { from, until }: Night): BackupEvent[] =>
  events.filter(({ at }) => at >= from && at < until)

/** A failure counts unless a later backup of that night has succeeded. */
export function nightState(row: Pick<BackupRow, 'events' | 'known'>, night: Night): NightState {
  const states = eventsIn(row, night).flatMap(({ state }) => (state === 'unfinished' ? [] : state))
  if (states[0] === 'failed' || states[0] === 'damaged' || states[0] === 'other-key') return 'failed'
  const best = (['kept', 'succeeded', 'pruned'] as const).find((state) => states.includes(state))
  const { known } = row
  return best ?? (known && known.from <= night.from && (known.until ?? Infinity) >= night.until ? 'none' : 'unknown')
}
