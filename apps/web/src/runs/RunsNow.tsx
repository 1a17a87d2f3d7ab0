import { lazy, Suspense } from 'react'
import { isOver } from './run-states.ts'
import { useRuns } from './use-runs.ts'

const RunsAtWork = lazy(() => import('./RunsAtWork.tsx').then((module) => ({ default: module.RunsAtWork })))

/** The active runs, if any. Their code and strings are loaded only then. */
export function RunsNow() {
  // The overview lists those that wait for their time under "Coming up".
  const runs = useRuns().rows.filter((run) => run.parent === null && !isOver(run) && run.pausedFor !== 'time')
  if (runs.length === 0) return null
  return (
    <Suspense fallback={null}>
      <RunsAtWork runs={runs} />
    </Suspense>
  )
}
