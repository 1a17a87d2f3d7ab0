import { ruleTraitsOf } from '@steward/contracts'
import { isRehearsing } from '@steward/verdicts'
import { Link } from '@tanstack/react-router'
import { lazy, Suspense, useMemo } from 'react'
import { useTimeDerivedValue } from '../../api/index.ts'
import {
  openProblems,
  type ClusterData,
  useCluster,
  useFindings,
  useGuests,
  useNodes,
  useStorages,
  useTasks,
  QueryBoundary,
} from '../../cluster/index.ts'
import { useT, withPageStrings } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { ActiveRuns, useShutdownUnderWay } from '../../runs/index.ts'
import { cx, SpiritLevel, Loading, PageHead } from '../../ui/index.ts'
import { chartMetricOf } from './chart-metrics.ts'
import { ConnectionProblem } from './ConnectionProblem.tsx'
import { headlineOf } from './headline.ts'
import { needsMap } from './node-layout.ts'
import { NodeColumns } from './NodeColumns.tsx'
import { Notices } from './Notices.tsx'
import { UncheckedInputs, OtherProblems } from './OtherProblems.tsx'
import { OverviewColumn, threeColumnsClass } from './OverviewColumn.tsx'
import { OverviewHeadline } from './OverviewHeadline.tsx'
import { OverviewSummaries } from './OverviewSummaries.tsx'
import { ComingUp } from './RecentEvents.tsx'

const Cause = lazy(async () => ({ default: (await import('./HeadlineProblemDetails.tsx')).HeadlineProblemDetails }))
const SinceYesterday = lazy(async () => ({ default: (await import('./SinceYesterday.tsx')).SinceYesterday }))
const MapSection = lazy(async () => ({ default: (await import('../../map/index.ts')).MapSection }))
const PowerHeadline = lazy(
  withPageStrings(async () => ({ default: (await import('../power/index.ts')).PowerHeadline })),
)
const OnBattery = lazy(withPageStrings(async () => ({ default: (await import('../power/index.ts')).OnBattery })))

export function OverviewPage() {
  const t = useT()
  const { clusterData, isLoading, error, again, readAt, isStale } = useClusterData()
  const shutdown = useShutdownUnderWay()
  // Once it waits for a decision, what is still off is a problem like any other.
  if (shutdown && shutdown.state !== 'needs-attention')
    return (
      <Suspense fallback={<Loading rows={6} />}>
        <PowerHeadline run={shutdown} />
        {clusterData && shutdown.power?.phase === 'starting' && <NodesComingBack clusterData={clusterData} />}
      </Suspense>
    )
  if (error || !clusterData || isLoading)
    return (
      <>
        <PageHead title={t('overview:title')} />
        <QueryBoundary query={{ data: undefined, error, refetch: again }} rows={6} />
      </>
    )
  return <Known clusterData={clusterData} readAt={readAt} isStale={isStale} />
}

/** The last state before the shutdown would look like the present one. */
function NodesComingBack({ clusterData }: { clusterData: ClusterData }) {
  const { cluster, nodes, guests } = clusterData
  if (cluster.connection.state !== 'connected') return null
  return needsMap(nodes, guests) ? (
    <MapSection clusterData={clusterData} />
  ) : (
    <NodeColumns clusterData={clusterData} brief />
  )
}

const levels = { fine: 'levelFine', warn: 'levelWarn', critical: 'levelCritical', unknown: 'levelUnknown' } as const

function Known({
  clusterData,
  readAt,
  isStale,
}: {
  clusterData: ClusterData
  readAt: number | null
  isStale: boolean
}) {
  const t = useT()
  const findings = useFindings()
  // A snooze ends on the minute.
  const minute = useTimeDerivedValue((now) => Math.floor(now / 60) * 60)
  const { cluster } = clusterData
  const found = findings.isLoading || findings.error ? null : findings.rows
  const headline = useMemo(
    () => headlineOf(cluster, { findings: found, now: minute, isStale }),
    [cluster, found, minute, isStale],
  )
  const isOld = isStale || cluster.connection.state !== 'connected'
  const { worst } = headline
  const outage = cluster.ups && !isStale && !isRehearsing(cluster.ups.rehearsal) ? cluster.ups.outage : null
  const problem = outage ? null : headline.problem
  const { grave, notices } = useMemo(() => openProblems(found ?? [], minute), [found, minute])
  // The last known guests and problems are those of the former installation.
  const isReinstalled = headline.key === 'reinstalled'
  const others = grave.filter(
    ({ id, rule }) => id !== problem?.id && !(outage && ruleTraitsOf(rule).repeats === 'power-cut'),
  )
  const { unchecked } = cluster.judgement
  const brief = problem !== null || outage !== null || others.length + unchecked.length > 0
  return (
    <>
      {cluster.ups && outage ? (
        <Suspense fallback={<Loading rows={4} />}>
          <OnBattery status={cluster.ups} outage={outage} />
        </Suspense>
      ) : (
        <>
          <OverviewHeadline headline={headline} readAt={readAt} isStale={isStale} clusterData={clusterData} />
          <SpiritLevel worst={worst} label={t(`overview:${levels[worst]}`)} />
        </>
      )}
      <ActiveRuns />
      <ConnectionProblem connection={cluster.connection} isReinstalled={isReinstalled} />
      {/* One boundary: parts that appeared one by one would move the buttons below them while the user taps. */}
      <Suspense fallback={<Loading rows={6} />}>
        <div hidden={isReinstalled} className={isOld ? 'text-ink-3' : undefined}>
          {problem && (
            <div className={cx('min-h-24 pt-2 pb-3', chartMetricOf(problem.rule) && 'md:min-h-44')}>
              <Cause problem={problem} clusterData={clusterData} />
            </div>
          )}
          <OtherProblems problems={others} followsOne={problem !== null || outage !== null} />
          <UncheckedInputs unchecked={unchecked} />
          {/* Old answers would look like present ones. */}
          {!isOld && (
            <OverviewSummaries clusterData={clusterData} now={minute} brief={brief} headline={problem?.rule} />
          )}
          {needsMap(clusterData.nodes, clusterData.guests) ? (
            <Suspense fallback={<div className="min-h-96" />}>
              <MapSection clusterData={clusterData} />
            </Suspense>
          ) : (
            <NodeColumns clusterData={clusterData} brief={brief} />
          )}
          <div className={cx(threeColumnsClass, 'border-t border-line-2 pt-3 md:min-h-41')}>
            <Notices notices={notices} />
            <OverviewColumn
              label={t('overview:sinceYesterday')}
              action={
                <Link {...paths.history(cluster.id)} className="tap link-action">
                  {t('shell:history')}
                </Link>
              }
            >
              <Suspense fallback={null}>
                <SinceYesterday now={minute} />
              </Suspense>
            </OverviewColumn>
            <OverviewColumn label={t('overview:comingUp')}>
              <ComingUp now={minute} />
            </OverviewColumn>
          </div>
        </div>
      </Suspense>
    </>
  )
}

/** Combines the live lists; null until the cluster's status has arrived. */
function useClusterData() {
  const cluster = useCluster()
  const guests = useGuests()
  const nodes = useNodes()
  const storages = useStorages()
  const tasks = useTasks()
  const findings = useFindings()
  const clusterStatus = cluster.clusterStatus
  const rows = [guests.rows, nodes.rows, storages.rows, tasks.rows] as const
  const [guestRows, nodeRows, storageRows, taskRows] = rows
  const clusterData = useMemo<ClusterData | null>(
    () =>
      clusterStatus && {
        cluster: clusterStatus,
        guests: guestRows,
        nodes: nodeRows,
        storages: storageRows,
        tasks: taskRows,
      },
    [clusterStatus, guestRows, nodeRows, storageRows, taskRows],
  )
  // Without the findings, the headline would say for a moment that Steward is still checking.
  const isLoading = [cluster, guests, nodes, storages, findings].some((list) => list.isLoading)
  const error = cluster.error ?? nodes.error ?? guests.error
  const again = () => {
    cluster.again()
    nodes.again()
    guests.again()
  }
  return { clusterData, isLoading, error, again, readAt: nodes.readAt, isStale: nodes.isStale, tasksError: tasks.error }
}
