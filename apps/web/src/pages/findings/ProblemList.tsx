import type { FindingRow } from '@steward/contracts'
import { lazy, Suspense } from 'react'
import type { Problem } from '../../cluster/index.ts'
import { Loading, WithRuleStrings } from '../../ui/index.ts'

const ProblemItem = lazy(() => import('./ProblemItem.tsx').then((module) => ({ default: module.ProblemItem })))

export const LazyProblemFixButton = lazy(async () => ({
  default: (await import('./ProblemFixButton.tsx')).ProblemFixButton,
}))
export const ProblemMenu = lazy(async () => ({ default: (await import('./ProblemMenu.tsx')).ProblemMenu }))

/** A list of problems for pages other than Problems. Its code and the rules' strings are loaded on first use. */
export function ProblemList({ problems, all }: { problems: readonly Problem[]; all: readonly FindingRow[] }) {
  return (
    <WithRuleStrings rows={problems.length}>
      <Suspense fallback={<Loading rows={problems.length} />}>
        {problems.map((problem) => (
          <ProblemItem key={problem.id} problem={problem} all={all} />
        ))}
      </Suspense>
    </WithRuleStrings>
  )
}
