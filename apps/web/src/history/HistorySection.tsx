import type { HistoryKind, ObjectHistory } from '@steward/contracts'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { q, toApiError, useNow } from '../api/index.ts'
import { ErrorNotice, useClusterId } from '../cluster/index.ts'
import { formatMoment } from '../format/index.ts'
import { loadHistoryTexts, useSpeech, useT } from '../messages/index.ts'
import { useAddress } from '../routes/index.ts'
import { inSentence, LateTexts, Loading, RuleTexts, Section, Segmented } from '../ui/index.ts'
import { Events } from './Events.tsx'
import { HistoryCharts } from './HistoryCharts.tsx'
import { Strip } from './Strip.tsx'
import { uptimeWords } from './uptime-words.ts'

type Props = { kind: HistoryKind; id: string }

const periods = ['7', '30', '365'] as const
const halfAnHour = 1_800_000

/** Steward's own history of a guest, node or storage, also after its removal. */
export function HistorySection(props: Props) {
  return (
    <LateTexts load={loadHistoryTexts} fallback={<Loading rows={4} />}>
      <RuleTexts rows={4}>
        <OnePast {...props} />
      </RuleTexts>
    </LateTexts>
  )
}

function OnePast({ kind, id }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const { search, change } = useAddress()
  const period = periods.find((one) => one === search.days) ?? '30'
  const past = useQuery({
    ...q('readHistory', { params: { cluster, kind }, query: { id, days: Number(period) } }),
    // New events are stored within seconds.
    refetchInterval: ({ state }) => (state.data === null ? 3_000 : halfAnHour),
    placeholderData: keepPreviousData,
  })
  const options = periods.map((value) => ({ value, label: t(`history:span-${value}`) }))
  return (
    <Section label={t('history:title')} small={t('history:small')}>
      {past.error ? (
        <ErrorNotice error={toApiError(past.error)} onAgain={() => void past.refetch()} />
      ) : past.data === undefined ? (
        <Loading rows={4} />
      ) : past.data === null ? (
        <p className="text-sm text-ink-2">
          {t('history:never')}. {t('history:neverWhy')}.
        </p>
      ) : (
        <div className="grid grid-cols-1 gap-6">
          <Segmented label={t('history:span')} value={period} options={options} onChange={(days) => change({ days })} />
          <Removed past={past.data} />
          <Uptime kind={kind} past={past.data} />
          <HistoryCharts series={past.data.series} days={Number(period)} />
          <Events past={past.data} />
        </div>
      )}
    </Section>
  )
}

function Removed({ past: { name, goneAt } }: { past: ObjectHistory }) {
  const { t, locale } = useSpeech()
  const now = useNow()
  if (goneAt === null) return null
  return <p>{t('history:removed', { name: inSentence(name, 63), time: formatMoment(goneAt, locale, now) })}</p>
}

function Uptime({ kind, past }: { kind: HistoryKind; past: ObjectHistory }) {
  const { t, locale } = useSpeech()
  const now = useNow()
  const { spans } = past.availability
  const said = uptimeWords(past.availability, { kind, t, locale, now })
  const [first] = spans
  return (
    <div className="grid gap-1.5">
      <p className="text-sm first-letter:uppercase">{said.join(' · ')}</p>
      {first && <Strip spans={spans} label={said.join(', ')} />}
      {first && (
        <p className="flex justify-between text-xs text-ink-3">
          <time>{formatMoment(first.from, locale, now)}</time>
          <time>{formatMoment(spans.at(-1)?.to ?? now, locale, now)}</time>
        </p>
      )}
    </div>
  )
}
