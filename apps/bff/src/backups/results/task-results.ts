import type { BackupTaskRecord } from '../../data/store/tables/backup-history.ts'
import { toTaskRecord } from './task-records.ts'
import type { RoundResults } from '../../pve/readers/round-results.ts'
import type { BackupResult } from './judge.ts'

/** All lists are newest first. */
export type TaskResults = {
  byGuest: ReadonlyMap<string, readonly BackupResult[]>
  /** Failed tasks for several guests that have not reached all of them. */
  aborted: readonly BackupResult[]
  /** The other tasks for several guests. */
  completed: readonly BackupResult[]
}

/** Successes per guest and storage. The newest may turn out to be damaged. */
const successesKept = 3

/** A backup that a user has stopped did not fail. If it was due, it is missing. */
export const isCancelled = (text = ''): boolean => /received interrupt|interrupted by signal/.test(text)

/** Joins the stored results with the tasks that PVE lists now. */
export function collectTaskResults({
  backupRuns,
  backupRecords,
}: Pick<RoundResults, 'backupRuns' | 'backupRecords'>): TaskResults {
  const tasks = new Map<string, BackupTaskRecord & { error?: string | undefined; isForSeveral?: boolean }>(
    backupRecords,
  )
  for (const [node, { value }] of backupRuns.read)
    for (const task of value) {
      const record = backupRecords.get(task.upid) ?? toTaskRecord(node, task)
      const isRead = task.log !== null || backupRecords.has(task.upid)
      tasks.set(task.upid, { ...record, error: task.error, isForSeveral: isRead && task.upid.includes(':vzdump::') })
    }
  const byGuest = new Map<string, BackupResult[]>()
  const aborted: BackupResult[] = []
  const completed: BackupResult[] = []
  for (const record of [...tasks.values()].toSorted((a, b) => b.endedAt - a.endedAt)) {
    const { upid, node, storage, startedAt, endedAt: at, error, results } = record
    const task = { upid, node, error: error ?? null, line: null, storage }
    const success = { at, startedAt, storage, task, isOk: true }
    if (record.isForSeveral && !isCancelled(error)) {
      if (error === undefined || (error === 'job errors' && results.some(({ isOk }) => !isOk))) completed.push(success)
      else aborted.push({ ...success, isOk: false, cause: 'aborted' })
    }
    for (const { vmid, isOk, line, excerpt } of results) {
      const own = byGuest.get(String(vmid)) ?? []
      const successes = own.filter((result) => result.isOk && result.storage === storage).length
      if (successes >= successesKept || (!isOk && isCancelled(line ?? error))) continue
      own.push(isOk ? success : { ...success, isOk, task: { ...task, line: line ?? null, excerpt } })
      byGuest.set(String(vmid), own)
    }
  }
  return { byGuest, aborted, completed }
}
