import type { StartWindow } from '@steward/contracts'
import { Cron } from 'croner'
import type { Recurrence } from '../../../data/store/tables/schedules.ts'

/** The first start window that opens after `after` (Unix seconds); null if the recurrence has no further time. */
export function nextWindow({ cron, timeZone, windowSec }: Recurrence, after: number): StartWindow | null {
  const next = new Cron(cron, { timezone: timeZone }).nextRun(new Date(after * 1000))
  if (!next) return null
  const from = Math.floor(next.getTime() / 1000)
  return { from, until: from + windowSec }
}
