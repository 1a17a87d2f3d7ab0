import { lazy, Suspense } from 'react'
import { isRunFinished } from './run-states.ts'
import { useRuns } from './use-runs.ts'

const RunsAtWork = lazy(() => import('./ActiveRunList.tsx').then((module) => ({ default: module.ActiveRunList })))

/** The active runs, if any. Their code and strings are loaded only then. */
export function ActiveRuns() {
  // The overview lists those that wait for their time under "Coming up".
  const runs = useRuns().rows.filter((run) => run.parent === null && !isRunFinished(run) && run.pausedFor !== 'time')
  if (runs.length === 0) return null
  return (
    <Suspense fallback={null}>
      <RunsAtWork runs={runs} />
    </Suspense>
  )
}
