import type { RunPlan } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { apiQuery, retriesIfPaused, toApiError } from '../../api/index.ts'
import { ErrorNotice, useClusterId } from '../../cluster/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths, tabsOfCluster } from '../../routes/index.ts'
import {
  ActiveRunList,
  toPlanSearch,
  translateRunMessage,
  useOfferedRunbooks,
  useRuns,
  useShutdownUnderWay,
} from '../../runs/index.ts'
import {
  ButtonLink,
  Loading,
  PageHead,
  PageTabs,
  ResultColumn,
  ResultColumns,
  WithRunStrings,
  type ResultLine,
} from '../../ui/index.ts'
import { PowerHeadline } from './PowerHeadline.tsx'
import { ShutdownOrder } from './ShutdownOrder.tsx'
import { formatEstimate, totalSecOf } from './stage-texts.ts'

const request = { runbook: 'cluster-shutdown', input: {} } as const

/** The tab Cluster › Power: how everything would be shut down now, or how far that has come. */
export function PowerPage() {
  const t = useT()
  const tabs = <PageTabs tabs={tabsOfCluster(t, useClusterId())} current="power" />
  const run = useShutdownUnderWay()
  if (useRuns().isLoading) return <Loading rows={6} />
  return run ? (
    <PowerHeadline run={run}>{tabs}</PowerHeadline>
  ) : (
    <WithRunStrings fallback={<Loading rows={6} />}>
      <Forecast tabs={tabs} />
    </WithRunStrings>
  )
}

function Forecast({ tabs }: { tabs: ReactNode }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const isOffered = useOfferedRunbooks().has(request.runbook)
  const scheduled = useRuns().rows.filter(({ runbook }) => runbook === request.runbook)
  const query = useQuery({
    ...apiQuery('planRun', { params: { cluster }, body: request }),
    staleTime: 30_000,
    gcTime: 0,
    retry: retriesIfPaused,
  })
  const summary = query.data?.shutdown
  const time = summary && formatEstimate(totalSecOf(summary.stops, 'expectedSec'), locale)
  return (
    <>
      <PageHead
        title={time ? t('power:head', { time }) : t('power:title')}
        size="headline"
        lead={t('power:lead')}
        aside={
          isOffered && <ButtonLink {...paths.planRun(cluster, toPlanSearch(request))}>{t('power:shutDown')}</ButtonLink>
        }
      />
      {tabs}
      <div className="grid grid-cols-1 gap-4 pt-3">
        <ActiveRunList runs={scheduled} />
        {summary && <ShutdownOrder summary={summary} />}
        {query.data && <Notes plan={query.data} />}
        {query.error && !query.data && (
          <ErrorNotice error={toApiError(query.error)} onAgain={() => void query.refetch()} />
        )}
        {query.isPending && <Loading rows={6} what={t('run:planReading')} />}
      </div>
    </>
  )
}

const wayBackChecks = new Set(['way-back', 'late', 'sign-in'])

function Notes({ plan: { checks, missing, shutdown } }: { plan: RunPlan }) {
  const t = useT()
  const linesOf = (some: RunPlan['checks']): ResultLine[] =>
    some.map(({ level, says }) => ({
      text: translateRunMessage(t, says),
      ...(level !== 'ok' && { mark: level === 'block' ? 'critical' : 'warn' }),
    }))
  // Open problems are on their own page, and in the plan.
  const own = checks.filter(({ id, level, informs }) => !id.startsWith('problem-') && (level !== 'ok' || informs))
  const permissions = missing.map(({ privilege, path }): ResultLine => ({
    mark: 'critical',
    text: t('power:missing', { privilege, path }),
  }))
  const unchecked: ResultLine[] = [
    { mark: 'unknown', text: t('power:firmware'), small: t('power:firmwareWhere') },
    ...(shutdown?.wakeable.length
      ? [{ mark: 'unknown', text: t('power:wakeWorks'), small: t('power:wakeWhere') } as const]
      : []),
  ]
  return (
    <ResultColumns>
      <ResultColumn
        label={t('power:goingDown')}
        lines={[...permissions, ...linesOf(own.filter(({ id }) => !wayBackChecks.has(id)))]}
      />
      <ResultColumn label={t('power:comingBack')} lines={linesOf(own.filter(({ id }) => wayBackChecks.has(id)))} />
      <ResultColumn label={t('power:notChecked')} lines={unchecked} />
    </ResultColumns>
  )
}
