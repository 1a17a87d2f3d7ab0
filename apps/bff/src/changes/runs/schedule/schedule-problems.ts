import { isOver, type RunRecord } from '@steward/runbooks'
import { seconds, type Clock } from '../../../runtime/clock.ts'
import type { OwnInput } from '@steward/diagnostics'
import type { RunStore } from '../../../data/store/tables/runs.ts'

/** Rule input: planned runs of each cluster that wait for a person or did not succeed. */
export type ScheduleProblems = {
  look(): Promise<void>
  /** The same object while nothing has changed. */
  of(cluster: string): OwnInput['plannedChanges']
}

/** A failure is reported for a day. */
const reportedSec = 86_400

const forPersons = new Set<RunRecord['pausedFor']>(['person', 'confirmation', 'sign-in', 'root-sign-in'])
const failures = new Set<RunRecord['state']>(['failed', 'partly'])

export function createScheduleProblems(
  clock: Clock,
  store: Pick<RunStore, 'planned' | 'childrenOf'>,
): ScheduleProblems {
  const found = new Map<string, OwnInput['plannedChanges']>()
  const none: OwnInput['plannedChanges'] = { value: [], readAt: seconds(clock), call: 'seen by Steward' }

  const isStuck = ({ state, pausedFor }: RunRecord) =>
    state === 'needs-attention' || (state === 'paused' && forPersons.has(pausedFor))

  async function troubleOf(record: RunRecord): Promise<string | null> {
    if (isStuck(record) || failures.has(record.state)) return record.state
    const parts = isOver(record) ? [] : await store.childrenOf(record.id)
    return parts.find((part) => isStuck(part.record))?.record.state ?? null
  }

  return {
    of: (cluster) => found.get(cluster) ?? none,
    async look() {
      const now = new Map<string, { id: number; state: string }[]>()
      for (const { record } of await store.planned(seconds(clock) - reportedSec)) {
        const state = await troubleOf(record)
        if (state !== null) now.set(record.cluster, [...(now.get(record.cluster) ?? []), { id: record.id, state }])
      }
      for (const cluster of new Set([...now.keys(), ...found.keys()])) {
        const value = now.get(cluster) ?? []
        if (JSON.stringify(value) !== JSON.stringify(found.get(cluster)?.value))
          found.set(cluster, { ...none, value, readAt: seconds(clock) })
      }
    },
  }
}
