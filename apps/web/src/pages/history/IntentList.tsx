import type { RunRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { useTimeDerivedValue } from '../../api/index.ts'
import { OwnTasksNote, useClusterId } from '../../cluster/index.ts'
import { formatClock } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { runDisplayState, runStateAppearance, translateRunMessage, useRunsWithChildren } from '../../runs/index.ts'
import { Button, cx, Loading, sanitizeInlineName, StatusLabel } from '../../ui/index.ts'
import { DaySections, useActivityFilter } from '../activity/index.ts'
import { type EventText, useRecentEvents } from '../overview/index.ts'
import { groupByIntent, type Intent } from './intents.ts'

const pageSize = 200

/** `folded`: the texts of what the row stands for. Search finds them. */
type Row = EventText & { at: number; user: string; run?: RunRow; detail?: string; folded: string[] }

/** What happened in the last days, one row per intent. */
export function IntentList({ days }: { days: number }) {
  const t = useT()
  const cluster = useClusterId()
  const runs = useRunsWithChildren()
  const since = useTimeDerivedValue((now) => Math.floor(now / 60) * 60) - days * 86_400
  const { events, describe, hasFailed, hasOlderVersions } = useRecentEvents(since, days)
  const matches = useActivityFilter()
  const [limit, setLimit] = useState(pageSize)
  if (!events || runs.isLoading) return <Loading rows={6} />

  function toRow(intent: Intent): Row {
    const common = { at: intent.at, user: sanitizeInlineName(intent.user ?? '', 60) }
    if (!('run' in intent)) return { ...common, ...describe(intent), folded: [] }
    const { run, children, effects } = intent
    const created = effects.flatMap((event) =>
      'change' in event && event.change.what === 'new' ? [sanitizeInlineName(event.change.name, 40)] : [],
    )
    const settings = effects.filter((event) => 'version' in event).map((event) => describe(event).text)
    const text = translateRunMessage(t, run.title)
    return {
      ...common,
      run,
      text,
      key: `run ${run.id}`,
      link: paths.run(cluster, run.id),
      detail: (created.length > 0 ? created.filter((name) => !text.includes(name)).toSorted() : settings).join(
        t('comma'),
      ),
      folded: [
        t(`run:state-${runDisplayState(run)}`),
        run.subject.id,
        ...children.map(({ title }) => translateRunMessage(t, title)),
        ...effects.map((event) => describe(event).text),
      ],
    }
  }
  const all = groupByIntent(events, runs.rows).filter(({ at }) => at >= since)
  const rows = all.map(toRow).filter(({ text, user, folded }) => matches([text, user, ...folded]))
  return (
    <div className="text-sm">
      <DaySections items={rows.slice(0, limit)} timeOf={({ at }) => at}>
        {(ofDay) => (
          <ul>
            {ofDay.map((row) => (
              <IntentRow key={row.key} row={row} />
            ))}
          </ul>
        )}
      </DaySections>
      {hasFailed || runs.error ? (
        <p className="text-ink-2">{t('history:incomplete')}</p>
      ) : (
        rows.length === 0 && <p className="text-ink-2">{t(all.length === 0 ? 'history:none' : 'palette:nothing')}</p>
      )}
      {rows.length > limit && <Button onClick={() => setLimit(limit + pageSize)}>{t('more')}</Button>}
      {hasOlderVersions && (
        <p className="pt-2">
          <Link {...paths.allVersions(cluster)} className="link">
            {t('history:olderVersions')}
          </Link>
        </p>
      )}
      <OwnTasksNote />
    </div>
  )
}

function IntentRow({ row: { at, user, text, link, detail, run, hasFailed } }: { row: Row }) {
  const t = useT()
  return (
    <li className="border-b border-line last:border-b-0">
      <Link {...link} className="flex min-h-row items-baseline gap-3 py-2 hover:bg-hover">
        <time className="w-11 flex-none text-ink-3">{formatClock(at)}</time>{' '}
        <span className="flex min-w-0 flex-1 flex-wrap items-baseline gap-x-3">
          <span className={cx('wrap-anywhere', hasFailed && 'font-medium')}>{text}</span>{' '}
          {run && run.state !== 'succeeded' && (
            <StatusLabel mark={runStateAppearance(run).mark} tone={runStateAppearance(run).tone}>
              {t(`run:state-${runDisplayState(run)}`)}
            </StatusLabel>
          )}{' '}
          {detail && <span className="truncate text-ink-3">{detail}</span>}
        </span>{' '}
        <span className="max-w-1/4 truncate text-ink-3" title={user}>
          {user.replace(/@[^@]*$/, '')}
        </span>
      </Link>
    </li>
  )
}
