import type { GuestRow } from '@steward/contracts'
import type { BackupFailure } from '@steward/diagnostics'
import type { BackupJob } from '@steward/pve-format'
import { jobVerdict, type JobResult, type JobVerdict } from '@steward/verdicts'
import type { ObservedJob } from '../../data/store/tables/backup-history.ts'
import { earlierDueTimes, jobGraceSec, startsWithinSec } from './due-times.ts'

/** A task's result for one guest, or an archive. `storage` is null if it is not known. */
export type BackupResult = JobResult & {
  startedAt: number
  storage: string | null
  task: BackupFailure['task']
  cause?: 'aborted' | 'damaged'
}

export type BackupFacts = {
  guests: readonly Pick<GuestRow, 'id' | 'node'>[]
  jobs: readonly { job: BackupJob; observed: ObservedJob }[]
  resultsOf(vmid: string): readonly BackupResult[]
  /** Failed tasks for several guests that have not reached all of them. Newest first. */
  aborted: readonly BackupResult[]
  defaultStorage(node: string): string | null
  /** The period of which all backup tasks of a node are known. */
  knownOn(node: string): { from: number; until: number } | null
  /** When the guest replaced another one with its VMID. */
  guestSince(vmid: string): number
}

export type JudgedBackups = {
  jobs: ReadonlyMap<string, JobVerdict<BackupResult>>
  failures: readonly BackupFailure[]
  /** The aborted tasks that belong to no job. */
  unassigned: readonly BackupResult[]
}

/** A task does not name its job, so any backup of a guest to the job's storage counts for the job. */
export function judgeBackups(facts: BackupFacts): JudgedBackups {
  const active = facts.jobs.filter(({ job }) => job.enabled !== 0)
  const jobsOf = (vmid: string) => active.filter(({ observed }) => vmid in observed.guests)
  const storageOf = (job: BackupJob, node: string) => job.storage ?? facts.defaultStorage(node)
  const isOfJob = (result: BackupResult, job: BackupJob, { id, node }: BackupFacts['guests'][number]) => {
    const storage = storageOf(job, result.task?.node ?? node)
    // Without both storages, a failure is only blamed on a guest's only job.
    return storage === null || result.storage === null
      ? result.isOk || jobsOf(id).length === 1
      : storage === result.storage
  }

  function jobOfAborted({ storage, startedAt, task }: BackupResult): string | null {
    const node = task?.node ?? ''
    const possible = active.filter(
      ({ job, observed }) =>
        (storage === null || storageOf(job, node) === storage) &&
        Object.values(observed.guests).some((guest) => guest.node === node),
    )
    const due = possible.filter(({ observed: { dueTimes, nextRun } }) =>
      [...dueTimes, nextRun ?? 0].some((time) => startedAt >= time && startedAt < time + startsWithinSec),
    )
    const [only, other] = due.length > 0 || storage === null ? due : possible
    return only && !other ? only.job.id : null
  }
  const aborted = Map.groupBy(facts.aborted, jobOfAborted)

  const jobs = new Map(
    facts.jobs.map(({ job, observed }) => {
      const targets = Object.entries(observed.guests).map(([id, { node, since }]) => {
        const results = facts.resultsOf(id).filter((result) => isOfJob(result, job, { id, node }))
        const addedAt = Math.max(since > observed.since ? since : 0, facts.guestSince(id))
        const unreached = (aborted.get(job.id) ?? []).filter(
          ({ task, startedAt }) =>
            task?.node === node && startedAt >= addedAt && !results.some((result) => result.startedAt >= startedAt),
        )
        return {
          id,
          results: [...results, ...unreached],
          includedSince: Math.max(since, addedAt),
          earlierDueTimes:
            addedAt > 0
              ? []
              : earlierDueTimes(
                  job,
                  observed,
                  results.map(({ startedAt }) => startedAt),
                ),
          known: facts.knownOn(node),
        }
      })
      return [
        job.id,
        jobVerdict({ isEnabled: job.enabled !== 0, dueTimes: observed.dueTimes, graceSec: jobGraceSec, targets }),
      ]
    }),
  )
  // Nothing repeats a manual backup, so a later success on any storage ends its failure.
  const targets = facts.guests.map((guest) => ({
    id: guest.id,
    results: facts
      .resultsOf(guest.id)
      .filter((result) => result.isOk || !jobsOf(guest.id).some(({ job }) => isOfJob(result, job, guest))),
    includedSince: 0,
    known: null,
  }))
  const manual = jobVerdict({ isEnabled: true, dueTimes: [], graceSec: 0, targets })
  return {
    jobs,
    failures: [...[...jobs].flatMap(([id, verdict]) => failuresIn(verdict, id)), ...failuresIn(manual, null)],
    unassigned: aborted.get(null) ?? [],
  }
}

const failuresIn = ({ targets }: JobVerdict<BackupResult>, job: string | null): BackupFailure[] =>
  [...targets].flatMap(([vmid, { state, since, last }]): BackupFailure[] => {
    if (since === null) return []
    if (state === 'missing') return [{ vmid, job, cause: 'missing', since, at: since, task: null }]
    if (state !== 'failed' || !last) return []
    return [{ vmid, job, cause: last.cause ?? 'failed', since, at: last.startedAt, task: last.task }]
  })
