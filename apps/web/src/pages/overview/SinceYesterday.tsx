import { OwnTasksNote } from '../../cluster/index.ts'
import { loadHistoryStrings, loadPageStrings, loadVersionStrings, useT } from '../../messages/index.ts'
import { sanitizeInlineName, WithLazyStrings } from '../../ui/index.ts'
import type { RecentEvent } from './recent.ts'
import { Lines, maxShown } from './RecentEvents.tsx'
import { useRecentEvents } from './use-recent-events.ts'

/** The events since yesterday morning. */
export const SinceYesterday = ({ now }: { now: number }) => (
  <WithLazyStrings load={loadHistoryStrings} fallback={null}>
    <WithLazyStrings load={loadVersionStrings} fallback={null}>
      <RecentLines now={now} />
    </WithLazyStrings>
  </WithLazyStrings>
)

function RecentLines({ now }: { now: number }) {
  const { events, ...rest } = useRecentEvents(new Date((now - 86_400) * 1000).setHours(0, 0, 0, 0) / 1000, 2)
  if (!events) return null
  const lines = <EventLines {...rest} events={events} now={now} />
  // The labels of settings and tasks are a large download, so load them only if needed.
  const needsLabels = events
    .slice(0, maxShown)
    .some((event) =>
      'version' in event ? event.version.kind === 'guest' : 'task' in event && event.task.state !== 'ok',
    )
  return needsLabels ? (
    <WithLazyStrings load={loadPageStrings} fallback={null}>
      {lines}
    </WithLazyStrings>
  ) : (
    lines
  )
}

type Props = ReturnType<typeof useRecentEvents> & { events: RecentEvent[]; now: number }

function EventLines({ events, describe, hasFailed, now }: Props) {
  const t = useT()
  const lines = events.slice(0, maxShown).map((event) => {
    const { thing, text, ...line } = describe(event)
    return {
      ...line,
      text: t('history:changeOf', { name: thing, what: text }),
      at: event.at,
      aside: sanitizeInlineName(event.user?.replace(/@[^@]*$/, '') ?? '', 30),
    }
  })
  return (
    <>
      <Lines lines={lines} now={now} empty={t(hasFailed ? 'facts:why-read-failed' : 'history:none')} />
      {events.length > maxShown && (
        <p className="text-ink-3">{t('history:more', { count: events.length - maxShown })}</p>
      )}
      <OwnTasksNote />
    </>
  )
}
