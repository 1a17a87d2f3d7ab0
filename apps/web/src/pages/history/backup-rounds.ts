import type { BackupHistory, BackupJobRow, RunRow } from '@steward/contracts'

/** Backups that followed each other to one storage, with the same result. */
export type BackupRound = {
  at: number
  storage: string | null
  hasFailed: boolean
  vmids: Set<number>
  job?: BackupJobRow | undefined
}

/** A job starts its next guest within this time, unless the previous one is very large. */
const nextWithinSec = 3600

/** Leaves out the backups of Steward's own changes, which have their rows. */
export function backupRoundsOf({ guests, jobs }: BackupHistory, runs: readonly RunRow[]): BackupRound[] {
  const ownRuns = Map.groupBy(
    runs.filter(({ changes, planned }) => planned === null && changes?.includes('backups')),
    ({ subject }) => subject.id,
  )
  const isOwn = (subject: string, at: number) =>
    ownRuns.get(subject)?.some(({ startedAt, endedAt }) => at >= startedAt && at <= (endedAt ?? Infinity))
  const results = guests
    .flatMap(({ vmid, backups, attempts }) => [
      ...backups.flatMap(({ takenAt: at, storage, isUnfinished }) =>
        isUnfinished ? [] : { vmid, at, storage, hasFailed: false },
      ),
      ...attempts.map(({ at, storage, state }) => ({ vmid, at, storage, hasFailed: state === 'failed' })),
    ])
    .filter(({ vmid, at }) => !isOwn(String(vmid), at))
    .toSorted((a, b) => a.at - b.at)
  const rounds: BackupRound[] = []
  for (const alike of Map.groupBy(results, ({ storage, hasFailed }) => `${storage} ${hasFailed}`).values()) {
    let previousAt = -Infinity
    for (const { vmid, ...result } of alike) {
      const round = rounds.at(-1)
      if (round && result.at - previousAt <= nextWithinSec && !round.vmids.has(vmid)) round.vmids.add(vmid)
      else rounds.push({ ...result, vmids: new Set([vmid]) })
      previousAt = result.at
    }
  }
  return rounds
    .map((round) => ({ ...round, job: jobOf(round, jobs ?? []) }))
    .filter(({ job, at }) => !job || !isOwn(`backup ${job.id}`, at))
}

/** PVE does not record the job of a backup. One is named only if no other fits, and never for a single guest. */
function jobOf({ storage, vmids }: BackupRound, jobs: readonly BackupJobRow[]): BackupJobRow | undefined {
  const fitting = jobs.filter(
    (job) => job.storage === storage && job.guests.filter((vmid) => vmids.has(vmid)).length === vmids.size,
  )
  return vmids.size > 1 && fitting.length === 1 ? fitting[0] : undefined
}
