import type { RunRow } from '@steward/contracts'
import { haUser, type RecentEvent } from '../overview/index.ts'

/** One row of Activity: a run with its children and all that they caused, or an event that no run explains. */
export type Intent = RecentEvent | { at: number; user: string; run: RunRow; children: RunRow[]; effects: RecentEvent[] }

/** Steward notices a change of state this much later at most. A removal is confirmed first. */
const noticedWithinSec = 30
const removalNoticedWithinSec = 300

function explains({ id, subject, title, user, token, startedAt, endedAt }: RunRow, event: RecentEvent): boolean {
  if ('version' in event) return event.version.by?.run === id
  if (event.user === haUser) return false
  const isDuring = (marginSec: number) => event.at >= startedAt && event.at <= (endedAt ?? Infinity) + marginSec
  const isAbout = (kind: string, objectId: string) => subject.kind === kind && subject.id === objectId
  if ('task' in event) {
    const { task } = event
    // A restore test works on a copy, but with a token that nothing else uses.
    if (token?.includes('steward-') && token === `${task.user}!${task.token}`) return isDuring(0)
    return (
      isDuring(0) && event.user === user.split('!')[0] && (isAbout('guest', task.subject) || isAbout('node', task.node))
    )
  }
  const { kind, id: objectId, name, what } = event.change
  // A run that creates a guest has the node as its subject, because the VMID is chosen later.
  const isCreated = what === 'new' && title.params?.['name'] === name
  return (
    isDuring(what === 'gone' ? removalNoticedWithinSec : noticedWithinSec) && (isAbout(kind, objectId) || isCreated)
  )
}

/** Newest first. */
export function groupByIntent(events: readonly RecentEvent[], runs: readonly RunRow[]): Intent[] {
  const started = runs.filter(({ planned }) => planned === null).toSorted((a, b) => b.startedAt - a.startedAt)
  const byId = new Map(started.map((run) => [run.id, run]))
  const rootOf = (run: RunRow): RunRow => {
    const parent = byId.get(run.parent ?? -1)
    return parent ? rootOf(parent) : run
  }
  // A run that waited, or was cancelled, before it did anything explains nothing.
  const active = started.filter(
    ({ state, stepsDone }) => stepsDone > 0 || (state !== 'cancelled' && state !== 'paused'),
  )
  const effects = Map.groupBy(events, (event) => {
    const run = active.find((candidate) => explains(candidate, event))
    return run && rootOf(run)
  })
  const ofRuns = [...Map.groupBy(started, rootOf)].map(([run, family]) => ({
    at: run.endedAt ?? run.startedAt,
    user: run.user,
    run,
    children: family.filter((member) => member !== run),
    effects: effects.get(run) ?? [],
  }))
  return [...ofRuns, ...(effects.get(undefined) ?? [])].toSorted((a, b) => b.at - a.at)
}
