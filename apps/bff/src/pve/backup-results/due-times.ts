import type { GuestRow } from '@steward/contracts'
import { guestsOfBackupJob, type BackupJob } from '@steward/pve-format'

/**
 * What Steward has seen of a job. PVE does not say when a job was created, paused or last run, so a time only counts as
 * due if PVE has announced it as the next run, and has moved on from it while the job stayed the same.
 */
export type ObservedJob = {
  id: string
  settings: string
  since: number
  nextRun: number | null
  /** Oldest first. */
  dueTimes: readonly number[]
  /** By VMID: since when the job includes the guest on that node. */
  guests: Readonly<Record<string, { node: string; since: number }>>
}

/** How late a job may begin, such as after a reboot at its time. */
export const jobGraceSec = 3600
/** Must span the grace period of a job that runs every minute. */
const dueTimesKept = 70

type Context = {
  guests: readonly Pick<GuestRow, 'id' | 'vmid' | 'node' | 'pool'>[]
  now: number
  isMissing: (vmid: string) => boolean
}

export function observeJob(
  job: BackupJob,
  last: ObservedJob | undefined,
  { guests, now, isMissing }: Context,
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
    nextRun,
    dueTimes: [...(before?.dueTimes ?? []), ...(hasPassed ? [announced] : [])].slice(-dueTimesKept),
    guests: Object.fromEntries(included),
  }
}
