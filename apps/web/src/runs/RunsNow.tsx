import { lazy, Suspense } from 'react'
import { isOver } from './run-states.ts'
import { useRuns } from './use-runs.ts'

const RunsAtWork = lazy(() => import('./RunsAtWork.tsx').then((module) => ({ default: module.RunsAtWork })))

/** Runs that are under way, if any: their words and their code come only then. */
export function RunsNow() {
  // A clean-up that waits for its day is shown with what it will remove.
  const runs = useRuns().rows.filter(
    (run) => run.parent === null && !isOver(run) && !(run.follows && run.pausedFor === 'time'),
  )
  if (runs.length === 0) return null
  return (
    <Suspense fallback={null}>
      <RunsAtWork runs={runs} />
    </Suspense>
  )
}
