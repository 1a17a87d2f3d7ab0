import { Suspense } from 'react'
import { CreateMenu } from '../../actions/index.ts'
import { useNow } from '../../api/index.ts'
import {
  countGuests,
  flagOf,
  type ClusterData,
  type Problem,
  runningOf,
  sayProblem,
  sayRule,
  StaleNote,
  useClusterId,
} from '../../cluster/index.ts'
import { formatClock, formatCount, formatMoment } from '../../format/index.ts'
import { useSpeech } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Badge, ButtonLink, Clauses, PageHead, RuleTexts } from '../../ui/index.ts'
import { ProblemMenu, ProblemVerb, useNamedProblem } from '../findings/index.ts'
import { filled, type Headline } from './headline.ts'
import { leadOf, sayHeadline, sayReading } from './lead.ts'

type Props = { headline: Headline; readAt: number | null; isStale: boolean; clusterData: ClusterData }

/** The overview's headline: the worst problem with its fix, or else the overall state. */
export function Opening(props: Props) {
  const { problem } = props.headline
  return problem ? (
    <RuleTexts rows={2}>
      <WorstProblem {...props} problem={problem} />
    </RuleTexts>
  ) : (
    <General {...props} />
  )
}

function WorstProblem({ problem, clusterData, readAt, isStale }: Props & { problem: Problem }) {
  const { t, locale } = useSpeech()
  const cluster = useClusterId()
  const now = useNow()
  const named = useNamedProblem(problem)
  const [row] = named.rows
  if (!row) return null
  const title = sayProblem(t, named)
  const reading = sayReading(t, clusterData.cluster, locale)
  const details = paths.finding(cluster, problem.id)
  return (
    <>
      <p className="mb-1.5 flex flex-wrap items-center gap-x-2 text-xs text-ink-3">
        <Badge kind={flagOf[problem.severity]}>{t(`findings:severity-${problem.severity}`)}</Badge>
        {[
          t('overview:since', { time: formatMoment(row.since, locale, now) }),
          ...(problem.state === 'pending' ? [t('findings:state-pending')] : []),
          ...(reading === null ? [] : [reading]),
        ].join(' · ')}
        {isStale && readAt !== null && <StaleNote readAt={readAt} />}
      </p>
      <PageHead
        title={title}
        size="headline"
        lead={sayRule(t, problem.rule, 'cost', problem.rows.length === 1 ? row.params : {})}
        aside={
          <div className="flex min-h-control items-center gap-2 max-sm:*:not-last:flex-1">
            <Suspense>
              <ProblemVerb problem={problem} variant="primary" otherwise={null} />
              <ButtonLink {...details}>{t('findings:show')}</ButtonLink>
              <ProblemMenu problem={named} />
            </Suspense>
          </div>
        }
      >
        <Clauses text={title} />
      </PageHead>
    </>
  )
}

function General({ headline, readAt, isStale, clusterData }: Props) {
  const { t, locale } = useSpeech()
  const counts = countGuests(clusterData.guests)
  const running = runningOf(counts)
  const params = filled({
    time: readAt === null ? '?' : formatClock(readAt, true),
    online: clusterData.nodes.filter(({ state }) => state === 'online').length,
    nodes: clusterData.nodes.filter(({ ghost }) => !ghost).length,
    running: running === null ? '?' : formatCount(running),
    // Selects the plural form of "guests".
    count: running ?? 0,
  })
  const title = sayHeadline(t, headline, readAt)
  const reading = sayReading(t, clusterData.cluster, locale)
  return (
    <PageHead
      title={title}
      size={headline.worst === 'fine' ? 'display' : 'headline'}
      lead={leadOf(t, headline.key, params, { unknown: counts.unknown, reading })}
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
      <Clauses text={title} />
    </PageHead>
  )
}
