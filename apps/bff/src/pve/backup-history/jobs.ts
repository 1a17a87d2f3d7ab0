import type { BackupJobRow, GuestRow } from '@steward/contracts'
import {
  backupJobSelection,
  guestsOfBackupJob,
  parseRetentionRules,
  parseVmidList,
  type BackupJob,
} from '@steward/pve-format'

type StorageSettings = { storage: string; 'prune-backups'?: unknown }

const rulesOf = (rules: unknown) =>
  typeof rules === 'string' ? parseRetentionRules(rules) : rules ? parseRetentionRules({ ...rules }) : null

export function toBackupJobRow(
  job: BackupJob,
  guests: readonly GuestRow[],
  storages: readonly StorageSettings[],
): BackupJobRow {
  const selection = backupJobSelection(job)
  const storage = job.storage ?? ('dumpdir' in job ? null : 'local')
  const settings = storages.find((one) => one.storage === storage)
  return {
    id: job.id,
    comment: job.comment?.trim() ?? '',
    isEnabled: job.enabled !== 0,
    schedule: job.schedule ?? '',
    nextRun: job.enabled === 0 ? null : (job['next-run'] ?? null),
    storage,
    mode: job.mode ?? null,
    node: job.node ?? null,
    selection,
    vmids: parseVmidList(selection === 'all' ? job.exclude : job.vmid),
    pool: job.pool ?? null,
    guests: guestsOfBackupJob(job, guests).map(({ vmid }) => vmid),
    keep: rulesOf(job['prune-backups']),
    storageKeep: settings ? (rulesOf(settings['prune-backups']) ?? {}) : null,
  }
}
