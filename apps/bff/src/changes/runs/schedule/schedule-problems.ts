import { keptRunbooks, traitsOf } from '@steward/contracts'
import { hasRunEnded, type RunRecord } from '@steward/runbooks'
import { writeInEachLanguage } from '../../../health/problems/catalogues.ts'
import { unixSeconds, type Clock } from '../../../runtime/clock.ts'
import { createStableInputs } from '../stable-inputs.ts'
import { previewRunOf } from './next-run.ts'
import type { Scheduler } from './scheduler.ts'
import type { InternalRuleInput } from '@steward/diagnostics'
import type { RunStore } from '../../../data/store/tables/runs.ts'
import type { StoredRun } from '../../../data/store/tables/stored-run.ts'
import type { ShareEndCheck } from '../../lookups/share-ends.ts'

/** Rule input: the one-time scheduled changes of each cluster that wait for a user or have failed. */
export type ScheduleProblems = {
  check(): Promise<void>
  /** The rule input for a cluster. It is the same object as long as nothing has changed. */
  of(cluster: string): InternalRuleInput['plannedChanges']
}

/** A failure is reported for a day, but that of a share's end for as long as the permission exists. */
const reportedSec = 86_400

const endingAccess = keptRunbooks.filter((id) => traitsOf(id).endsAccess)
const waitsForUser = new Set<RunRecord['pausedFor']>(['person', 'confirmation', 'sign-in', 'root-sign-in'])
const failures = new Set<RunRecord['state']>(['failed', 'partly'])

const titleOf = ({ plan: { title } }: StoredRun) =>
  writeInEachLanguage(({ translate }) => translate('runs', title.key, title.params))

export function createScheduleProblems(
  clock: Clock,
  store: Pick<RunStore, 'fromSchedules' | 'childrenOf' | 'hasSucceededAfter'>,
  scheduler: Pick<Scheduler, 'all'>,
  checkShareEnd: ShareEndCheck,
): ScheduleProblems {
  const found = createStableInputs<InternalRuleInput['plannedChanges']['value']>(clock, [])

  const isStuck = ({ state, pausedFor }: RunRecord) =>
    state === 'needs-attention' || (state === 'paused' && waitsForUser.has(pausedFor))

  async function troubleOf(record: RunRecord): Promise<string | null> {
    if (isStuck(record) || failures.has(record.state)) return record.state
    const children = hasRunEnded(record) ? [] : await store.childrenOf(record.id)
    return children.find((child) => isStuck(child.record))?.record.state ?? null
  }

  async function problemOf(run: StoredRun): Promise<InternalRuleInput['plannedChanges']['value'][number] | null> {
    const { record } = run
    const state = await troubleOf(record)
    if (!traitsOf(record.runbook).endsAccess)
      return state === null || (await store.hasSucceededAfter(run))
        ? null
        : { id: record.id, state, title: await titleOf(run) }
    // All permissions on a path have the same subject.
    if ((state === null && hasRunEnded(record)) || (await store.hasSucceededAfter(run, { sameInput: true })))
      return null
    const share = await checkShareEnd(record, state !== null)
    return share && { id: record.id, state: state ?? record.state, title: await titleOf(run), share }
  }

  return {
    of: found.of,
    async check() {
      const now = new Map<string, InternalRuleInput['plannedChanges']['value']>()
      const previews = scheduler.all().flatMap((schedule) => (schedule.recurring ? [] : previewRunOf(schedule)))
      const started = await store.fromSchedules(unixSeconds(clock) - reportedSec, endingAccess)
      // A schedule may have fired between the two reads.
      const runs = new Map([...previews, ...started].map((run) => [run.record.id, run]))
      for (const run of [...runs.values()].toSorted((a, b) => a.record.id - b.record.id)) {
        const { cluster } = run.record
        const problem = await problemOf(run)
        if (problem) now.set(cluster, [...(now.get(cluster) ?? []), problem])
      }
      for (const cluster of new Set([...now.keys(), ...found.clusters()])) found.set(cluster, now.get(cluster) ?? [])
    },
  }
}
