import type { BackupTally, GuestRow, JobSummary } from './replies/index.ts'

/** One day, plus two hours for a job that is still running. */
const lastNightSec = 26 * 3600

export function tallyBackups(
  guests: readonly GuestRow[],
  jobs: readonly JobSummary[] | null,
  now: number,
): BackupTally {
  const scheduled = jobs && new Set(jobs.flatMap((job) => job.guests))
  const tally = { succeeded: 0, failed: 0, older: 0, unknown: 0 }
  let newestAt = 0
  for (const { id, template, lastBackup } of guests) {
    if (template) continue
    const at = lastBackup?.at ?? 0
    newestAt = Math.max(newestAt, at)
    if (lastBackup?.failed) tally.failed += 1
    else if (at > now - lastNightSec) tally.succeeded += 1
    else if (scheduled?.has(id) ?? true) tally[lastBackup && scheduled ? 'older' : 'unknown'] += 1
  }
  return { ...tally, hasJobs: jobs && jobs.length > 0, newestAt: newestAt || null }
}
