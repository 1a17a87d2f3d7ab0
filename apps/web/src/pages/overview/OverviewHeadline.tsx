import { reachOf } from '@steward/verdicts'
import { lazy, Suspense } from 'react'
import { CreateMenu } from '../../actions/index.ts'
import { useNow } from '../../api/index.ts'
import {
  countGuests,
  badgeKindBySeverity,
  type ClusterData,
  type Problem,
  runningCountOf,
  problemTitleOf,
  problemLeadOf,
  StaleNote,
  useClusterId,
} from '../../cluster/index.ts'
import { formatClock, formatCount, formatDateTime } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Badge, ButtonLink, HeadlineClauses, PageHead, WithRuleStrings } from '../../ui/index.ts'
import { ProblemMenu, ProblemFixButton, useNamedProblem } from '../findings/index.ts'
import { withDefaultParams, type Headline } from './headline.ts'
import { headlineSubtitleOf, formatHeadline, describeInitialScan } from './headline-text.ts'

const IncidentDetails = lazy(async () => ({ default: (await import('./IncidentDetails.tsx')).IncidentDetails }))

type Props = { headline: Headline; readAt: number | null; isStale: boolean; clusterData: ClusterData }

/** The overview's headline: the worst problem with its fix, or else the overall state. */
export function OverviewHeadline(props: Props) {
  const { problem } = props.headline
  return problem ? (
    <WithRuleStrings rows={2}>
      <WorstProblem {...props} problem={problem} />
    </WithRuleStrings>
  ) : (
    <>
      <General {...props} />
      {props.headline.key === 'incident' && (
        <Suspense>
          <IncidentDetails cluster={props.clusterData.cluster} />
        </Suspense>
      )}
    </>
  )
}

function WorstProblem({ problem, clusterData, readAt, isStale }: Props & { problem: Problem }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const now = useNow()
  const named = useNamedProblem(problem)
  const [row] = named.rows
  if (!row) return null
  const title = problemTitleOf(t, named)
  const reading = describeInitialScan(t, clusterData.cluster, locale)
  const details = paths.finding(cluster, problem.id)
  return (
    <>
      <div className="mb-1.5 flex flex-wrap items-center gap-x-2 text-xs text-ink-3">
        <Badge kind={badgeKindBySeverity[problem.severity]}>{t(`findings:severity-${problem.severity}`)}</Badge>
        {/* One line, so that the fix button stays in place when the first scan ends. */}
        <span className="min-w-24 flex-1 truncate sm:flex-initial">
          {[
            t('overview:since', { time: formatDateTime(row.since, locale, now) }),
            ...(problem.state === 'pending' ? [t('findings:state-pending')] : []),
            ...(reading === null ? [] : [reading]),
          ].join(' · ')}
        </span>
        {isStale && readAt !== null && <StaleNote readAt={readAt} />}
        {/* A warning may stay for weeks, and everyday work goes on. */}
        {!isStale && problem.severity !== 'critical' && (
          <span className="ms-auto min-h-control">
            <CreateMenu short />
          </span>
        )}
      </div>
      <PageHead
        title={title}
        size="headline"
        lead={problemLeadOf(t, named)}
        aside={
          <div className="flex min-h-control items-center gap-2 max-sm:*:not-last:flex-1">
            <Suspense>
              <ProblemFixButton problem={problem} variant="primary" otherwise={null} />
              <ButtonLink {...details}>{t('findings:show')}</ButtonLink>
              <ProblemMenu problem={named} />
            </Suspense>
          </div>
        }
      >
        <HeadlineClauses text={title} />
      </PageHead>
    </>
  )
}

function General({ headline, readAt, isStale, clusterData }: Props) {
  const { t, locale } = useLocale()
  const counts = countGuests(clusterData.guests)
  const running = runningCountOf(counts)
  const params = withDefaultParams({
    time: readAt === null ? '?' : formatClock(readAt, true),
    online: clusterData.nodes.filter((row) => reachOf(row).isMember).length,
    nodes: clusterData.nodes.filter(({ ghost }) => !ghost).length,
    running: running === null ? '?' : formatCount(running),
    // Selects the plural form of "guests".
    count: running ?? 0,
  })
  const title = formatHeadline(t, headline, readAt)
  const reading = describeInitialScan(t, clusterData.cluster, locale)
  return (
    <PageHead
      title={title}
      size={headline.worst === 'fine' ? 'display' : 'headline'}
      lead={headlineSubtitleOf(t, headline.key, params, { unknown: counts.unknown, reading })}
      keepsAside={!isStale}
      aside={
        isStale && readAt !== null ? (
          <StaleNote readAt={readAt} />
        ) : (
          <div className="min-h-control">
            <span className="max-sm:hidden">
              <CreateMenu />
            </span>
            <span className="sm:hidden">
              <CreateMenu short />
            </span>
          </div>
        )
      }
    >
      <HeadlineClauses text={title} />
    </PageHead>
  )
}
