import type { ClusterStatus, GuestRow } from './cluster.ts'
import type { FindingRow } from './findings.ts'

/** Waiting packages, each counted once however many nodes wait for it. */
export type UpdatesSummary = {
  packages: number
  /** Packages whose changelog names a security hole. */
  security: string[]
  /** Packages whose changelog has not been read, so they may be security fixes too. */
  unchecked: number
  /** Nodes without a usable list. `not-refreshed`: it is empty, but no refresh is known to have worked. */
  unknown: { node: string; why: 'no-right' | 'offline' | 'read-failed' | 'not-read-yet' | 'not-refreshed' }[]
  /** More is being read: ask again in a few seconds. */
  isReading: boolean
}

/** An enabled backup job. `guests`: the VMIDs that it covers. */
export type JobSummary = { id: string; comment: string | null; nextRun: number | null; guests: string[] }

/** The data that the overview needs beyond the live lists. */
export type ClusterSummary = {
  updates: UpdatesSummary
  /** null: not known. */
  jobs: JobSummary[] | null
  /** The storage that will be full first if it keeps growing (`id` of its row); null without a forecast. */
  fillsFirst: { id: string; days: number } | null
}

/** Numbers of guests by what happened to them last night. */
export type BackupTally = {
  succeeded: number
  failed: number
  /** In a job, but without a backup of last night. The job may be a weekly one. */
  older: number
  /** In a job, or perhaps in one, and their backups are not known. */
  unknown: number
  hasJobs: boolean | null
  newestAt: number | null
}

/** A day, and two hours for the job that is running now. */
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

/** A row of the page of all clusters. `state` is null where the user is not signed in. */
export type ClusterLine = {
  id: string
  name: string
  state: {
    facts: ClusterStatus
    readAt: number | null
    /** Those that are not resolved and graver than a notice, without their evidence. */
    findings: FindingRow[]
    nodes: { online: number; all: number }
    guests: { running: number; unknown: number }
    backups: BackupTally
    updates: UpdatesSummary
  } | null
}
