import type { HistoryKind, ObjectHistory } from '@steward/contracts'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { apiQuery, useNow } from '../api/index.ts'
import { useClusterId, QueryBoundary } from '../cluster/index.ts'
import { formatDateTime } from '../format/index.ts'
import { loadHistoryStrings, useLocale, useT } from '../messages/index.ts'
import { useUrlSearch } from '../routes/index.ts'
import { sanitizeInlineName, WithLazyStrings, Loading, WithRuleStrings, Section, Segmented } from '../ui/index.ts'
import { describeUptime } from './describe-uptime.ts'
import { HistoryCharts } from './HistoryCharts.tsx'
import { HistoryEventList } from './HistoryEventList.tsx'
import { UptimeStrip } from './UptimeStrip.tsx'

type Props = { kind: HistoryKind; id: string }

const periods = ['7', '30', '365'] as const
const halfAnHour = 1_800_000
/** A new history gets its first state within seconds, and its first measurements after that. */
const hasJustBegun = ({ since, goneAt, availability }: ObjectHistory): boolean =>
  goneAt === null && (availability.spans.at(-1)?.to ?? since) - since < 90

/** Steward's own history of a guest, node or storage, also after its removal. */
export function HistorySection(props: Props) {
  return (
    <WithLazyStrings load={loadHistoryStrings} fallback={<Loading rows={4} />}>
      <WithRuleStrings rows={4}>
        <OnePast {...props} />
      </WithRuleStrings>
    </WithLazyStrings>
  )
}

function OnePast({ kind, id }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const { search, change } = useUrlSearch()
  const period = periods.find((candidate) => candidate === search.days) ?? '30'
  const past = useQuery({
    ...apiQuery('readHistory', { params: { cluster, kind }, query: { id, days: Number(period) } }),
    refetchInterval: ({ state: { data } }) => (data === null || (data && hasJustBegun(data)) ? 3_000 : halfAnHour),
    placeholderData: keepPreviousData,
  })
  const options = periods.map((value) => ({ value, label: t(`history:span-${value}`) }))
  return (
    <Section label={t('history:title')} small={t('history:small')}>
      <QueryBoundary query={past} rows={4}>
        {(data) =>
          data === null ? (
            <p className="text-sm text-ink-2">
              {t('history:never')}. {t('history:neverWhy')}.
            </p>
          ) : (
            <div className="grid grid-cols-1 gap-6">
              <Segmented
                label={t('history:span')}
                value={period}
                options={options}
                onChange={(days) => change({ days })}
              />
              <Removed past={data} />
              <Uptime kind={kind} past={data} />
              <HistoryCharts series={data.series} days={Number(period)} />
              <HistoryEventList past={data} />
            </div>
          )
        }
      </QueryBoundary>
    </Section>
  )
}

function Removed({ past: { name, goneAt } }: { past: ObjectHistory }) {
  const { t, locale } = useLocale()
  const now = useNow()
  if (goneAt === null) return null
  return (
    <p>{t('history:removed', { name: sanitizeInlineName(name, 63), time: formatDateTime(goneAt, locale, now) })}</p>
  )
}

function Uptime({ kind, past }: { kind: HistoryKind; past: ObjectHistory }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const { spans } = past.availability
  const said = describeUptime(past.availability, { kind, t, locale, now })
  const [first] = spans
  return (
    <div className="grid gap-1.5">
      <p className="text-sm first-letter:uppercase">{said.join(' · ')}</p>
      {first && <UptimeStrip spans={spans} label={said.join(', ')} />}
      {first && (
        <p className="flex justify-between text-xs text-ink-3">
          <time>{formatDateTime(first.from, locale, now)}</time>
          <time>{formatDateTime(spans.at(-1)?.to ?? now, locale, now)}</time>
        </p>
      )}
    </div>
  )
}
