import type { Verdict } from './verdict.ts'

/** One attempt of a job for one target. `at` is its end (Unix seconds). */
export type JobResult = { at: number; isOk: boolean }

/** A guest, or anything else that a job has to deliver a result for. */
export type JobTarget<Result extends JobResult = JobResult> = {
  id: string
  /** In any order. */
  results: readonly Result[]
  /** Since when the job includes the target. Nothing was due for it earlier. */
  includedSince: number
  /** Times before `includedSince` that other evidence shows to have been due, oldest first. */
  earlierDueTimes?: readonly number[]
  /** The period of which all results are known. It ends where a run that is still going began. */
  known: { from: number; until: number } | null
}

export type JobFacts<Result extends JobResult = JobResult> = {
  isEnabled: boolean
  /** The recent times at which the job should have run, oldest first. */
  dueTimes: readonly number[]
  /** How late a run may begin. */
  graceSec: number
  targets: readonly JobTarget<Result>[]
}

/** The worst first. `waiting`: nothing has been due yet, or the result may still come. */
const states = ['failed', 'missing', 'unknown', 'waiting', 'delivered', 'paused'] as const
export type JobState = (typeof states)[number]
type State = Verdict<JobState, 'not-due-yet' | 'under-way' | 'results-unread' | 'no-targets'>

export type JobTargetVerdict<Result extends JobResult = JobResult> = State & {
  last: Result | null
  /** The newest success. */
  deliveredAt: number | null
}
export type JobVerdict<Result extends JobResult = JobResult> = State & {
  targets: ReadonlyMap<string, JobTargetVerdict<Result>>
}

/** Whether a backup job or a schedule has delivered what was due. The job has the state of its worst target. */
export function jobVerdict<Result extends JobResult>(job: JobFacts<Result>): JobVerdict<Result> {
  const targets = new Map(job.targets.map((target) => [target.id, targetVerdict(job, target)]))
  const [worst] = [...targets.values()].toSorted(
    (a, b) => states.indexOf(a.state) - states.indexOf(b.state) || (a.since ?? 0) - (b.since ?? 0),
  )
  if (worst) return { state: worst.state, reason: worst.reason, since: worst.since, targets }
  return { state: job.isEnabled ? 'waiting' : 'paused', reason: 'no-targets', since: null, targets }
}

function targetVerdict<Result extends JobResult>(
  { isEnabled, dueTimes, graceSec }: JobFacts<Result>,
  { results, includedSince, known, earlierDueTimes = [] }: JobTarget<Result>,
): JobTargetVerdict<Result> {
  // A run can fail in the second in which it has written its result.
  const newestFirst = results.toSorted((a, b) => b.at - a.at || Number(a.isOk) - Number(b.isOk))
  const [last = null] = newestFirst
  const deliveredAt = newestFirst.find(({ isOk }) => isOk)?.at ?? null
  const verdict = (state: JobState, since: number | null, reason: State['reason'] = null) => ({
    state,
    reason,
    since,
    last,
    deliveredAt,
  })

  if (!isEnabled) return verdict('paused', null)
  if (last && !last.isOk)
    return verdict('failed', newestFirst.findLast(({ at, isOk }) => !isOk && at >= (deliveredAt ?? 0))?.at ?? null)
  if (!known) return verdict('unknown', null, 'results-unread')
  const unmet = [...earlierDueTimes, ...dueTimes.filter((time) => time >= includedSince)].filter(
    (time) => time > (deliveredAt ?? 0),
  )
  const missed = unmet.find((time) => time >= known.from && time + graceSec <= known.until)
  if (missed !== undefined) return verdict('missing', missed)
  const [due] = unmet
  if (due === undefined) return last ? verdict('delivered', last.at) : verdict('waiting', null, 'not-due-yet')
  return due < known.from ? verdict('unknown', due, 'results-unread') : verdict('waiting', due, 'under-way')
}
