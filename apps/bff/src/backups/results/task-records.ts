import type { BackupTaskRecord, KnownPeriod } from '../../data/store/tables/backup-history.ts'
import type { FinishedBackupTask } from '../../pve/readers/round-results.ts'
import { maxBackupTasks } from '../readers/backup-tasks.ts'

/** Fourteen nights, in any time zone. */
export const shownHistorySec = 15 * 86_400

export function toTaskRecord(
  node: string,
  { upid, startedAt, at, results, log }: FinishedBackupTask,
): BackupTaskRecord {
  const logged = log?.results ?? []
  return {
    upid,
    node,
    startedAt,
    endedAt: at,
    storage: log?.storage ?? null,
    // The task of a single guest may fail before its log names the guest.
    results: logged.length > 0 ? logged : [...results].map(([vmid, isOk]) => ({ vmid: Number(vmid), isOk })),
  }
}

/** Since when a node's list of tasks, the newest first, leaves no result unknown. 0 if it goes back all the way. */
export function knownSince(tasks: readonly FinishedBackupTask[], isStored: (upid: string) => boolean): number {
  const unread = tasks.find(({ upid, log, results }) => log === null && results.size === 0 && !isStored(upid))
  if (unread) return unread.at
  return tasks.length < maxBackupTasks ? 0 : (tasks.at(-1)?.startedAt ?? 0)
}

/** The known period after a new reading. It begins anew if there is a gap between the two. */
export const extendPeriod = (before: KnownPeriod | undefined, next: KnownPeriod): KnownPeriod =>
  before && next.from <= before.readAt ? { ...next, from: Math.min(before.from, next.from) } : next
