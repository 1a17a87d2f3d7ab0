import type { BackupJobRow, GuestRow } from '@steward/contracts'
import {
  backupJobSelection,
  guestsOfBackupJob,
  parseRetentionRules,
  parseVmidList,
  type BackupJob,
} from '@steward/pve-format'
import { fleecingStorageOf } from '@steward/runbooks'
import type { JobVerdict } from '@steward/verdicts'
import type { RoundResults } from '../../pve/readers/round-results.ts'

type StorageSettings = { storage: string; 'prune-backups'?: unknown }

type Context = {
  storages: readonly StorageSettings[]
  defaults: RoundResults['backupDefaults']['read']
  verdict: JobVerdict | undefined
}

const rulesOf = (rules: unknown) =>
  typeof rules === 'string' ? parseRetentionRules(rules) : rules ? parseRetentionRules({ ...rules }) : null

export function toBackupJobRow(
  job: BackupJob,
  guests: readonly GuestRow[],
  { storages, defaults, verdict }: Context,
): BackupJobRow {
  const selection = backupJobSelection(job)
  const selected = guestsOfBackupJob(job, guests)
  const commonDefault = (option: 'storage' | 'mode') => {
    const values = new Set(selected.map(({ node }) => defaults.get(node)?.value[option]))
    return values.size === 1 ? ([...values][0] ?? null) : null
  }
  const storage = job.storage ?? ('dumpdir' in job ? null : commonDefault('storage'))
  const settings = storages.find((candidate) => candidate.storage === storage)
  return {
    id: job.id,
    comment: job.comment?.trim() ?? '',
    isEnabled: job.enabled !== 0,
    schedule: job.schedule ?? '',
    nextRun: job.enabled === 0 ? null : (job['next-run'] ?? null),
    storage,
    mode: job.mode ?? commonDefault('mode'),
    node: job.node ?? null,
    selection,
    vmids: parseVmidList(selection === 'all' ? job.exclude : job.vmid),
    pool: job.pool ?? null,
    guests: selected.map(({ vmid }) => vmid),
    delivered: selected.filter(({ id }) => verdict?.targets.get(id)?.state === 'delivered').length,
    keep: rulesOf(job['prune-backups']),
    bwlimit: Number(job['bwlimit']) || null,
    fleecingStorage: fleecingStorageOf(job['fleecing']),
    storageKeep: settings ? (rulesOf(settings['prune-backups']) ?? {}) : null,
  }
}
