import type { ObjectHistory, HistoryProblem, HistoryState } from '@steward/contracts'
import { useNow } from '../api/index.ts'
import { formatDateTime } from '../format/index.ts'
import { useLocale, useT } from '../messages/index.ts'
import { Disclosure, sanitizeInlineName } from '../ui/index.ts'
import { ProblemLine } from './ProblemLine.tsx'
import { historyStateLabel } from './state-label.ts'

type Event = { key: string; at: number } & ({ state: HistoryState } | { problem: HistoryProblem })

const shownAtOnce = 6

/** States and problems in one list, newest first. */
export function HistoryEventList({ past }: { past: ObjectHistory }) {
  const t = useT()
  const events: Event[] = [
    ...past.states.map((state) => ({ key: `state ${state.at}`, at: state.at, state })),
    ...(past.problems ?? []).map((problem) => ({ key: `${problem.id} ${problem.at}`, at: problem.at, problem })),
  ].toSorted((a, b) => b.at - a.at)
  if (events.length === 0) return <p className="text-sm text-ink-2">{t('history:noEvents')}</p>
  return (
    <div className="grid gap-1">
      <List events={events.slice(0, shownAtOnce)} />
      {events.length > shownAtOnce && (
        <Disclosure summary={t('history:all', { count: events.length })}>
          <List events={events.slice(shownAtOnce)} />
        </Disclosure>
      )}
    </div>
  )
}

function List({ events }: { events: readonly Event[] }) {
  const { t, locale } = useLocale()
  const now = useNow()
  return (
    <ul className="text-sm">
      {events.map((event) => (
        <li key={event.key} className="grid grid-cols-[8.5rem_minmax(0,1fr)] gap-x-3 py-1 max-sm:grid-cols-1">
          <time className="text-ink-3">{formatDateTime(event.at, locale, now)}</time>
          {'problem' in event ? (
            <ProblemLine problem={event.problem} />
          ) : (
            <span>
              {historyStateLabel(event.state.state, t)}{' '}
              {event.state.node !== null && (
                <span className="text-ink-3">
                  {t('history:onNode', { node: sanitizeInlineName(event.state.node) })}
                </span>
              )}
            </span>
          )}
        </li>
      ))}
    </ul>
  )
}
