import type {
  BackupAttempt,
  BackupHistory,
  BackupJobRow,
  GuestBackup,
  GuestBackupHistory,
  GuestRow,
} from '@steward/contracts'
import { backupVerdict, type BackupFault } from '@steward/verdicts'
import { sortRows } from '../../ui/index.ts'

/** A backup that exists, or the result of one that does not. */
export type BackupEvent = { at: number } & (
  | { state: 'kept' | BackupFault; backup: GuestBackup }
  | { state: BackupAttempt['state']; attempt: BackupAttempt }
)

/** A guest under one of its jobs. */
export type BackupRow = Pick<GuestBackupHistory, 'known' | 'notInBackup'> & {
  key: string
  group: string
  guest: GuestRow
  job: BackupJobRow | null
  /** Newest first. */
  events: readonly BackupEvent[]
  /** The newest restorable backup that the user may see. */
  newest: GuestBackup | null
  /** When the last backup succeeded that is not known to be gone. */
  goodAt: number | null
  /** Of this job, or else of a backup outside the guest's jobs. */
  failure: GuestBackupHistory['failures'][number] | null
}

/** `job` is null for the guests in no job, and for all guests if the jobs are not known. */
export type BackupGroup = { key: string; job: BackupJobRow | null; rows: readonly BackupRow[] }

const isFailure = ({ state }: BackupEvent) => state === 'failed' || state === 'damaged'
const storageOf = (event: BackupEvent) => ('backup' in event ? event.backup : event.attempt).storage

/** Jobs with a failure come first, then the guests in no job. */
export function groupBackupRows(
  { jobs, guests: histories }: BackupHistory,
  guests: readonly GuestRow[],
): BackupGroup[] {
  const byVmid = new Map(histories.map((history) => [history.vmid, history]))
  const jobsOf = Map.groupBy(
    (jobs ?? []).flatMap((job) => job.guests.map((vmid) => ({ vmid, job }))),
    ({ vmid }) => vmid,
  )
  const rows = sortRows(guests, ({ name, id }) => name ?? id, false).flatMap((guest) => {
    const history = byVmid.get(guest.vmid)
    const own = jobsOf.get(guest.vmid)?.map(({ job }) => job) ?? []
    if (!history || (guest.template && own.length + history.backups.length === 0)) return []
    return (own.length > 0 ? own : [null]).map((job) => toRow(guest, history, job, own))
  })
  const byGroup = Map.groupBy(
    rows.toSorted((a, b) => Number(b.failure !== null) - Number(a.failure !== null)),
    ({ group }) => group,
  )
  const rank = ({ job, rows: [first] }: BackupGroup) => (first?.failure ? 0 : job === null ? 1 : 2)
  return [null, ...(jobs ?? [])]
    .map((job) => ({ key: groupKey(job), job, rows: byGroup.get(groupKey(job)) ?? [] }))
    .filter((group) => group.job !== null || group.rows.length > 0)
    .toSorted((a, b) => rank(a) - rank(b))
}

const groupKey = (job: BackupJobRow | null) => (job ? `job ${job.id}` : 'none')

function toRow(
  guest: GuestRow,
  history: GuestBackupHistory,
  job: BackupJobRow | null,
  jobs: BackupJobRow[],
): BackupRow {
  // A job's success must not hide that another one fails.
  const elsewhere = new Set(jobs.flatMap(({ storage }) => (storage === job?.storage ? [] : (storage ?? []))))
  // A task that ended before it reached the guest is not among the guest's attempts.
  const aborted = history.failures
    .filter((failure) => failure.job === job?.id && failure.cause === 'failed')
    .filter(({ at, upid }) => !history.attempts.some((attempt) => attempt.at === at && attempt.upid === upid))
    .map(({ at, upid, line, reason }): BackupAttempt => ({
      at,
      upid,
      line,
      ...(reason && { reason }),
      state: 'failed',
      storage: job?.storage ?? null,
    }))
  const events = [
    ...history.backups.map((backup): BackupEvent => ({
      at: backup.takenAt,
      state: backupVerdict(backup).fault ?? 'kept',
      backup,
    })),
    ...[...history.attempts, ...aborted].map((attempt): BackupEvent => ({
      at: attempt.at,
      state: attempt.state,
      attempt,
    })),
  ]
    .filter((event) => !elsewhere.has(storageOf(event) ?? ''))
    // A task can fail after it has written its backup.
    .toSorted((a, b) => b.at - a.at || Number(isFailure(b)) - Number(isFailure(a)))
  const kept = events.find(({ state }) => state === 'kept')
  const good = events.find(({ state }) => state === 'kept' || state === 'succeeded')
  return {
    key: `${groupKey(job)} ${guest.id}`,
    group: groupKey(job),
    guest,
    job,
    events,
    newest: kept && 'backup' in kept ? kept.backup : null,
    goodAt: good?.at ?? (elsewhere.size === 0 ? (guest.lastBackup?.at ?? null) : null),
    failure:
      history.failures.find((failure) => failure.job === job?.id) ??
      history.failures.find((failure) => failure.job === null && job === (jobs[0] ?? null)) ??
      null,
    known: history.known,
    notInBackup: history.notInBackup,
  }
}
