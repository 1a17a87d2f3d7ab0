import type { BackupAttempt, GuestBackup } from '@steward/contracts'
import type { GuestBackupResult } from '@steward/pve-format'
import type { BackupTaskRecord } from '../../data/store/tables/backup-history.ts'
import { backupReasonOf } from '../results/backup-evidence.ts'

export type TaskResult = { task: BackupTaskRecord; result: GuestBackupResult }

type Viewer = {
  /** When the user's list of this guest's backups was read from all storages that the task may have written to. */
  listedAt: (task: BackupTaskRecord) => number | null
  mayReadLog: (task: BackupTaskRecord) => boolean
  seesStorage: (storage: string) => boolean
}

/** A backup's time is taken in whole seconds, and by the task's worker. */
const toleranceSec = 2

const madeBy = (task: BackupTaskRecord, { takenAt, storage }: GuestBackup) =>
  takenAt >= task.startedAt - toleranceSec &&
  takenAt <= task.endedAt + toleranceSec &&
  (task.storage === null || task.storage === storage)

/** The results of one guest that its listed backups do not show, newest first. */
export function attemptsOf(
  results: readonly TaskResult[],
  backups: readonly GuestBackup[],
  { listedAt, mayReadLog, seesStorage }: Viewer,
): BackupAttempt[] {
  return results
    .filter(({ task, result }) => !result.isOk || !backups.some((backup) => madeBy(task, backup)))
    .map(({ task, result }): BackupAttempt => ({
      at: task.startedAt,
      state: !result.isOk ? 'failed' : (listedAt(task) ?? 0) > task.endedAt ? 'pruned' : 'succeeded',
      storage: task.storage !== null && seesStorage(task.storage) ? task.storage : null,
      upid: mayReadLog(task) ? task.upid : null,
      line: mayReadLog(task) ? (result.line ?? null) : null,
      ...(!result.isOk && backupReasonOf(result)),
    }))
    .toSorted((a, b) => b.at - a.at)
}
