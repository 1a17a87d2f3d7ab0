import { languages } from '@steward/messages'
import { serverNow } from '../../../api/index.ts'
import { daysBetween, formatClock, formatDateTime } from '../../../format/index.ts'
import { useLocale } from '../../../messages/index.ts'
import { ChartSpanPicker } from './chart-span.tsx'
import { sharesAt } from './shares.ts'
import type { NodeUsage } from './use-node-usage.ts'

/** The newest point of a day is up to this old. */
const nowSec = 900

/** The time at the cursor, the guests that used the most then, and the choice of the span. */
export function UsageHead({ usage, nameOf }: { usage: NodeUsage; nameOf: (vmid: string) => string }) {
  const { t, locale } = useLocale()
  const { point, cursor, pinned, guests } = usage

  function when(): string {
    if (!point || (cursor.time === null && serverNow() - point.time < nowSec)) return t('node:atNow')
    const days = daysBetween(point.time, serverNow())
    return days > 1
      ? formatDateTime(point.time, locale)
      : t(days === 1 ? 'node:atYesterday' : 'node:atToday', { time: formatClock(point.time) })
  }
  const leaders = (['cpu', 'memory', 'disk'] as const).flatMap((metric) => {
    const first = point && guests.data && sharesAt(guests.data, metric, point.time)?.[0]
    return first ? [{ id: first.id, what: t(`node:metric-${metric}`) }] : []
  })
  const list = new Intl.ListFormat(languages[locale].intlLocale, { style: languages[locale].listStyle })
  const clauses = [...Map.groupBy(leaders, ({ id }) => id)].map(([id, metrics], index) =>
    t(index === 0 ? 'node:usedMost' : 'node:usedMostToo', {
      name: nameOf(id),
      what: list.format(metrics.map(({ what }) => what)),
    }),
  )
  return (
    <div className="grid grid-cols-[auto_minmax(0,1fr)_auto_auto] items-center gap-x-3 gap-y-1 pt-4 pb-3 text-sm">
      <h2 className="font-semibold">{when()}</h2>
      <p className="text-ink-2 max-md:order-1 max-md:col-span-full max-sm:line-clamp-2 max-sm:h-[2lh] sm:h-lh sm:truncate">
        {clauses.join('')}
      </p>
      {pinned === null ? (
        <span className="col-start-3 text-ink-3">{t('node:pinHint')}</span>
      ) : (
        <button type="button" className="link-action tap col-start-3" onClick={() => cursor.pin(null)}>
          {t('node:backToNow')}
        </button>
      )}
      <div className="max-sm:order-2 max-sm:col-span-full sm:col-start-4 sm:not-pointer-coarse:[--spacing-control:1.625rem]">
        <ChartSpanPicker span={usage.span} onPick={usage.setSpan} />
      </div>
    </div>
  )
}
