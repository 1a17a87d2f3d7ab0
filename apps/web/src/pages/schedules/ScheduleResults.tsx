import type { ScheduleResult, ScheduleRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useClusterId } from '../../cluster/index.ts'
import { formatDateTime, formatDuration } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { runLabel, translateRunMessage } from '../../runs/index.ts'
import {
  Disclosure,
  sanitizeInlineName,
  StatusIcon,
  type StatusIconName,
  StatusLabel,
  type Tone,
  toneTextClasses,
} from '../../ui/index.ts'

const appearances: Readonly<Record<ScheduleResult['state'], { mark: StatusIconName; tone: Tone }>> = {
  running: { mark: 'busy', tone: 'plain' },
  succeeded: { mark: 'ok', tone: 'plain' },
  'nothing-to-do': { mark: 'off', tone: 'plain' },
  skipped: { mark: 'off', tone: 'plain' },
  missed: { mark: 'warn', tone: 'warn' },
  failed: { mark: 'warn', tone: 'warn' },
}
/** A shorter delay is not worth mentioning. */
const lateFromSec = 120

/** The last result, and a mark for each earlier one. Opens to the list of all. */
export function ScheduleResults({ schedule: { results, owner, token } }: { schedule: ScheduleRow }) {
  const t = useT()
  const [last, ...earlier] = results
  const summary = last ? (
    <span className="inline-flex flex-wrap items-center gap-x-1.5 align-middle">
      <StatusLabel {...appearances[last.state]}>{t(`schedules:result-${last.state}`)}</StatusLabel>
      {earlier.map(({ dueAt, run, state }) => (
        <span key={`${dueAt} ${run}`} className={toneTextClasses[appearances[state].tone]}>
          <StatusIcon name={appearances[state].mark} size={10} />
        </span>
      ))}
    </span>
  ) : (
    <span className="text-ink-3">{t('schedules:noResults')}</span>
  )
  return (
    <div className="relative z-1 pt-1.5 pb-0.5 touch:py-0">
      <Disclosure summary={summary}>
        <ul className="grid gap-1 text-xs text-ink-2">
          {results.map((result) => (
            <ResultLine key={`${result.dueAt} ${result.run}`} result={result} />
          ))}
          <li>
            {t('schedules:owner', { user: sanitizeInlineName(owner, 64), token: sanitizeInlineName(token, 120) })}
          </li>
        </ul>
      </Disclosure>
    </div>
  )
}

function ResultLine({ result: { dueAt, run, state, says, lateSec, missedBefore } }: { result: ScheduleResult }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const parts = [
    formatDateTime(dueAt, locale),
    says ? translateRunMessage(t, says) : t(`schedules:result-${state}`),
    state !== 'missed' && lateSec >= lateFromSec && t('schedules:late', { duration: formatDuration(lateSec, locale) }),
    missedBefore > 0 && t('schedules:missedBefore', { count: missedBefore }),
  ]
  return (
    <li>
      {parts.filter(Boolean).join(' · ')}{' '}
      {run !== null && (
        <Link {...paths.run(cluster, run)} className="link">
          {runLabel(run)}
        </Link>
      )}
    </li>
  )
}
