import { OwnTasksNote } from '../../cluster/index.ts'
import { loadHistoryStrings, loadPageStrings, loadVersionStrings, useT } from '../../messages/index.ts'
import { sanitizeInlineName, WithLazyStrings } from '../../ui/index.ts'
import { Lines, maxShown } from './RecentEvents.tsx'
import { useRecentEvents } from './use-recent-events.ts'

/** The events since yesterday morning. */
export const SinceYesterday = ({ now }: { now: number }) => (
  <WithLazyStrings load={loadHistoryStrings} fallback={null}>
    <WithLazyStrings load={loadVersionStrings} fallback={null}>
      <WithLazyStrings load={loadPageStrings} fallback={null}>
        <RecentLines now={now} />
      </WithLazyStrings>
    </WithLazyStrings>
  </WithLazyStrings>
)

function RecentLines({ now }: { now: number }) {
  const t = useT()
  const { events, describe, hasFailed } = useRecentEvents(
    new Date((now - 86_400) * 1000).setHours(0, 0, 0, 0) / 1000,
    2,
  )
  if (!events) return null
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
