import type { RecentEvents } from '@steward/contracts'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { apiQuery, useNow } from '../../api/index.ts'
import { useClusterId, QueryBoundary } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { loadHistoryStrings, loadVersionStrings, useLocale, useT } from '../../messages/index.ts'
import { useUrlSearch } from '../../routes/index.ts'
import { WithLazyStrings, Loading, WithRuleStrings, WithRunStrings, Section, Segmented } from '../../ui/index.ts'
import { ActivityHead, ActivitySearch } from '../activity/index.ts'
import { IntentList } from './IntentList.tsx'
import { StorageGrowth } from './StorageGrowth.tsx'

const periods = [
  { value: '1', label: 'history:day' },
  { value: '7', label: 'history:week' },
  { value: '31', label: 'history:month' },
] as const

/** All changes in the cluster, by Steward or others, including those of removed guests and nodes. */
export function HistoryPage() {
  return (
    <WithLazyStrings load={loadHistoryStrings} fallback={<Loading rows={6} />}>
      <WithRuleStrings rows={6}>
        <Loaded />
      </WithRuleStrings>
    </WithLazyStrings>
  )
}

function Loaded() {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const now = useNow()
  const { search, change } = useUrlSearch()
  const period = periods.find(({ value }) => value === search.days)?.value ?? '7'
  const changes = useQuery({
    ...apiQuery('listEvents', { params: { cluster }, query: { days: Number(period), each: '1' } }),
    refetchInterval: 60_000,
    placeholderData: keepPreviousData,
  })
  const options = periods.map(({ value, label }) => ({ value, label: t(label) }))
  return (
    <>
      <ActivityHead
        tab="all"
        lead={changes.data && t('history:lead', { time: formatDateTime(changes.data.since, locale, now) })}
        aside={
          <Segmented label={t('history:span')} value={period} options={options} onChange={(days) => change({ days })} />
        }
      />
      <QueryBoundary query={changes} rows={6}>
        {(found) => <All found={found} days={Number(period)} />}
      </QueryBoundary>
    </>
  )
}

function All({ found, days }: { found: RecentEvents; days: number }) {
  const t = useT()
  const isSearching = useUrlSearch().search.q !== undefined
  return (
    <>
      <ActivitySearch />
      <section aria-label={t('history:changes')} className="pt-2">
        <h2 className="sr-only">{t('history:changes')}</h2>
        <WithRunStrings>
          <WithLazyStrings load={loadVersionStrings} fallback={null}>
            <IntentList days={days} problems={found.problems ?? []} />
          </WithLazyStrings>
        </WithRunStrings>
        {found.more > 0 && <p className="pt-2 text-sm text-ink-2">{t('history:more', { count: found.more })}</p>}
      </section>
      {!isSearching && found.storages.length > 0 && (
        <Section label={t('history:storages')}>
          <StorageGrowth storages={found.storages} />
        </Section>
      )}
    </>
  )
}
