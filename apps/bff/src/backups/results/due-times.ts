import type { GuestRow } from '@steward/contracts'
import { guestsOfBackupJob, type BackupJob } from '@steward/pve-format'
import type { ObservedJob } from '../../data/store/tables/backup-history.ts'
import { daySec, hourSec } from '../../runtime/clock.ts'

/** How late a job may begin, such as after a reboot at its time. */
export const jobGraceSec = 3600
/** Must span the grace period of a job that runs every minute. */
const dueTimesKept = 70

type Context = {
  guests: readonly Pick<GuestRow, 'id' | 'vmid' | 'node' | 'pool'>[]
  now: number
  isFirstReading: boolean
  isMissing: (vmid: string) => boolean
}

export function observeJob(
  job: BackupJob,
  last: ObservedJob | undefined,
  { guests, now, isMissing, isFirstReading }: Context,
): ObservedJob {
  const settings = JSON.stringify([job.enabled !== 0, job.schedule, job.storage])
  const before = last?.settings === settings ? last : undefined
  const nextRun = job.enabled === 0 ? null : (job['next-run'] ?? null)
  const announced = before?.nextRun ?? null
  // A new time zone also moves the next run.
  const hasPassed = announced !== null && announced < (nextRun ?? Infinity) && announced <= now
  const included = guestsOfBackupJob(job, guests).map(({ id, node }) => {
    const known = before?.guests[id]
    // Each node selects its guests when the job begins, so a run may pass by a guest that is being migrated.
    return [id, { node, since: known && (known.node === node || isMissing(id)) ? known.since : now }] as const
  })
  return {
    id: job.id,
    settings,
    since: before?.since ?? now,
    predatesSteward: before?.predatesSteward ?? isFirstReading,
    nextRun,
    dueTimes: [...(before?.dueTimes ?? []), ...(hasPassed ? [announced] : [])].slice(-dueTimesKept),
    guests: Object.fromEntries(included),
  }
}

/** PVE's scheduler looks for due jobs once a minute. */
export const startsWithinSec = 300

/** After how long a schedule certainly repeats; null if it names dates. */
function periodOf(schedule: string): number | null {
  if (/^(?:hourly|daily|[\d*][\d*:,./]*)$/.test(schedule)) return daySec
  return /^(?:weekly|(?:(?:mon|tue|wed|thu|fri|sat|sun)[,.]*)+(?: [\d*:,./]+)?)$/i.test(schedule) ? 7 * daySec : null
}

/**
 * When a job was due before Steward first saw it. A backup that began at the job's time of day shows that the job
 * existed then. Daylight saving may have moved that time by an hour.
 */
export function earlierDueTimes(
  { schedule = '' }: BackupJob,
  { predatesSteward, nextRun, since }: ObservedJob,
  starts: readonly number[],
): number[] {
  const period = predatesSteward ? periodOf(schedule) : null
  if (period === null || nextRun === null) return []
  const lastRun = Math.max(
    ...starts.flatMap((start) =>
      [-hourSec, 0, hourSec].flatMap((shift) => {
        const lateSec = (((start + shift - nextRun) % daySec) + daySec) % daySec
        return lateSec < startsWithinSec ? [start - lateSec] : []
      }),
    ),
  )
  if (lastRun === -Infinity) return []
  const length = Math.floor((since - hourSec - lastRun) / period)
  return Array.from({ length }, (_, index) => lastRun + (index + 1) * period)
}
