import type { GuestWithoutMetrics } from '@steward/contracts'
import type { ProblemSubject } from '../engine/define-rule.ts'
import { isMissingInput, type BackupJob, type RuleInputs, type StorageConfig } from '../engine/rule-input.ts'
import { guestsOfBackupJob, parseProperty } from '@steward/pve-format'

/** PVE generates the IDs of jobs, so users know them by their comments. Only for problems whose subject is the job. */
export const jobParams = ({ id, comment }: BackupJob): { job: string; jobName: string } => ({
  job: id,
  jobName: comment?.trim() || id,
})

export const jobById = (jobs: RuleInputs['backupJobs'], id: string): BackupJob =>
  (isMissingInput(jobs) ? undefined : jobs.value.find((job) => job.id === id)) ?? { id }

export const jobSubject = (job: BackupJob): ProblemSubject => ({ kind: 'job', id: job.id })

/** Whether a retention setting limits the number of backups. PVE returns it as a property string or as an object. */
function limits(prune: unknown): boolean {
  const options: Record<string, unknown> =
    typeof prune === 'string'
      ? { ...parseProperty(prune).options }
      : typeof prune === 'object' && prune !== null
        ? { ...prune }
        : {}
  return Object.entries(options).some(
    ([name, value]) => /^keep-(last|hourly|daily|weekly|monthly|yearly)$/.test(name) && Number(value) > 0,
  )
}

/**
 * Whether neither the job nor its storage limits the number of backups. A backup server prunes with its own jobs, which
 * are not visible here.
 */
export function hasNoRetentionLimit(job: BackupJob, storages: readonly StorageConfig[]): boolean {
  const storage = storages.find((candidate) => candidate.storage === job.storage)
  if (!storage || storage.type === 'pbs') return false
  return !limits(job['prune-backups']) && !limits(storage['prune-backups'])
}

/** Whether an enabled job backs this guest up. */
export const jobCoversGuest = (job: BackupJob, guest: GuestWithoutMetrics): boolean =>
  job.enabled !== 0 && guestsOfBackupJob(job, [guest]).length > 0

/**
 * Whether the job seems to wake a backup server that is off between backups, using a hook script that also enables the
 * storage. This is assumed to work unless the last backup failed.
 */
export function jobWakesBackupServer(job: BackupJob, tasks: RuleInputs['tasks']): boolean {
  if (job.enabled === 0 || job.script === undefined || isMissingInput(tasks)) return false
  const runs = tasks.value.filter(
    ({ type, node, state }) => type === 'vzdump' && state !== 'running' && node === (job.node ?? node),
  )
  return runs.toSorted((a, b) => b.startedAt - a.startedAt)[0]?.state !== 'failed'
}
