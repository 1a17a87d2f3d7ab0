import type { RunPlan, UpsStatus } from '@steward/contracts'
import { isRehearsing } from '@steward/verdicts'
import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { apiQuery, retriesIfPaused } from '../../api/index.ts'
import { useClusterId, QueryBoundary } from '../../cluster/index.ts'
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
import { OnBattery } from './ups/OnBattery.tsx'
import { Rehearsal, RehearseButton } from './ups/Rehearsal.tsx'
import { upsHeadOf } from './ups/ups-text.ts'
import { AddUps, UpsColumn } from './ups/UpsSection.tsx'
import { useUps } from './ups/use-ups.ts'

const request = { runbook: 'cluster-shutdown', input: {} } as const

/** The tab Cluster › Power: how everything would be shut down now, or how far that has come. */
export function PowerPage() {
  const t = useT()
  const tabs = <PageTabs tabs={tabsOfCluster(t, useClusterId())} current="power" />
  const run = useShutdownUnderWay()
  const { status, settings } = useUps()
  if (useRuns().isLoading) return <Loading rows={6} />
  if (run) return <PowerHeadline run={run}>{tabs}</PowerHeadline>
  if (status?.rehearsal && isRehearsing(status.rehearsal))
    return (
      <Rehearsal rehearsal={status.rehearsal} mayChange={settings?.mayChange === true}>
        {tabs}
      </Rehearsal>
    )
  return (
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
  const expectedSec = summary ? totalSecOf(summary.stops, 'expectedSec') : null
  const { status, settings } = useUps()
  const ups = status && upsHeadOf(t, status, expectedSec)
  return (
    <>
      {status?.outage ? (
        <OnBattery status={status} outage={status.outage} />
      ) : (
        <PageHead
          title={
            ups?.head ??
            (expectedSec === null ? t('power:title') : t('power:head', { time: formatEstimate(expectedSec, locale) }))
          }
          size="headline"
          lead={ups?.lead ?? t('ups:leadNone')}
          aside={
            <div className="flex flex-wrap gap-2 sm:justify-end">
              {status?.automatic?.isReady && status.reading && settings?.mayChange && (
                <RehearseButton status={status} />
              )}
              {isOffered && (
                <ButtonLink {...paths.planRun(cluster, toPlanSearch(request))}>{t('power:shutDown')}</ButtonLink>
              )}
            </div>
          }
        />
      )}
      {tabs}
      <div className="grid grid-cols-1 gap-4 pt-3">
        {settings?.mayChange && settings.address === null && <AddUps settings={settings} />}
        <ActiveRunList runs={scheduled} />
        {summary && <ShutdownOrder summary={summary} ups={status} />}
        <ResultColumns>
          {status && <UpsColumn status={status} settings={settings} />}
          {query.data && <Notes plan={query.data} ups={status} />}
        </ResultColumns>
        {!query.data && <QueryBoundary query={query} rows={6} what={t('run:planReading')} />}
      </div>
    </>
  )
}

const wayBackChecks = new Set(['way-back', 'late', 'sign-in'])

function Notes({ plan: { checks, missing, shutdown }, ups }: { plan: RunPlan; ups: UpsStatus | null }) {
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
    ...(ups?.automatic && ups.rehearsal?.state !== 'passed'
      ? [{ mark: 'unknown', text: t('ups:allOnUps'), small: t('ups:allOnUpsHow') } as const]
      : []),
  ]
  // The automatic shutdown has a token, which does not expire.
  const comingBack = linesOf(own.filter(({ id }) => wayBackChecks.has(id) && !(id === 'sign-in' && ups?.automatic)))
  return (
    <>
      <ResultColumn
        label={t('power:goingDown')}
        lines={[...permissions, ...linesOf(own.filter(({ id }) => !wayBackChecks.has(id)))]}
      />
      <ResultColumn
        label={t('power:comingBack')}
        lines={ups ? [...comingBack, { text: t('ups:stayedOn') }] : comingBack}
      />
      <ResultColumn label={t('power:notChecked')} lines={unchecked} />
    </>
  )
}
