import type { HistoryProblem } from '@steward/contracts'
import { badgeKindBySeverity, translateRuleString } from '../cluster/index.ts'
import { formatDuration } from '../format/index.ts'
import { useLocale } from '../messages/index.ts'
import { StatusLabel } from '../ui/index.ts'

/** A past problem, with its duration. */
export function ProblemLine({ problem }: { problem: HistoryProblem }) {
  const { t, locale } = useLocale()
  const { at, endedAt, severity } = problem
  return (
    <StatusLabel mark={badgeKindBySeverity[severity]} wrap>
      <span className="wrap-anywhere">{translateRuleString(t, problem.rule, 'says', problem.params)}</span>{' '}
      <span className="text-ink-3">
        {endedAt === null
          ? t('history:problemOpen')
          : t('history:problemFor', { age: formatDuration(endedAt - at, locale) })}
      </span>
    </StatusLabel>
  )
}
