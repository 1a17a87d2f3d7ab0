import type { HistoryProblem } from '@steward/contracts'
import { flagOf, sayRule } from '../cluster/index.ts'
import { formatDuration } from '../format/index.ts'
import { useSpeech } from '../messages/index.ts'
import { State } from '../ui/index.ts'

/** A past problem, with its duration. */
export function ProblemLine({ problem }: { problem: HistoryProblem }) {
  const { t, locale } = useSpeech()
  const { at, endedAt, severity } = problem
  return (
    <State mark={flagOf[severity]} wrap>
      <span className="wrap-anywhere">{sayRule(t, problem.rule, 'says', problem.params)}</span>{' '}
      <span className="text-ink-3">
        {endedAt === null
          ? t('history:problemOpen')
          : t('history:problemFor', { age: formatDuration(endedAt - at, locale) })}
      </span>
    </State>
  )
}
