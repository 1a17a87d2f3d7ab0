import type { FindingRow } from '@steward/contracts'
import { lazy } from 'react'
import type { Problem } from '../../cluster/index.ts'
import { loadRuleStrings } from '../../messages/index.ts'
import { AwaitStrings } from '../../ui/index.ts'

const ProblemItem = lazy(() => import('./ProblemItem.tsx').then((module) => ({ default: module.ProblemItem })))

export const ProblemMenu = lazy(async () => ({ default: (await import('./ProblemMenu.tsx')).ProblemMenu }))

/** A list of problems for pages other than Problems. Suspends while its code and the rules' strings load. */
export function ProblemList({ problems, all }: { problems: readonly Problem[]; all: readonly FindingRow[] }) {
  return (
    <AwaitStrings load={loadRuleStrings}>
      {problems.map((problem) => (
        <ProblemItem key={problem.id} problem={problem} all={all} />
      ))}
    </AwaitStrings>
  )
}
