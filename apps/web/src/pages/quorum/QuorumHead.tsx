import type { ClusterStatus } from '@steward/contracts'
import { StaleNote, useNodes, VotesDiagram, unknownReasonLabel } from '../../cluster/index.ts'
import { formatClock } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { HeadlineClauses, Crumbs, StatusIcon, sanitizeInlineName, PageHead } from '../../ui/index.ts'
import { quorumHeadlineOf, isNodeResponding } from './quorum-analysis.ts'

const levels = { fine: 'levelFine', critical: 'levelCritical', warn: 'levelWarn', unknown: 'levelUnknown' } as const

/** The header of all tabs of Cluster. */
export function QuorumHead({ clusterStatus }: { clusterStatus: ClusterStatus }) {
  const t = useT()
  const nodes = useNodes()
  const { quorum } = clusterStatus
  const isOld = nodes.isStale || clusterStatus.connection.state !== 'connected'
  const head = quorumHeadlineOf(clusterStatus)
  // Stale values may be shown, but must not be reported as healthy.
  const level = isOld && head.level === 'fine' ? 'unknown' : head.level
  const lastKnown = t(`quorum:head-${head.key}`)
  const isAway =
    clusterStatus.connection.state === 'away' && quorum.state !== 'single-node' && quorum.state !== 'unknown'
  const title = isAway ? t('quorum:head-unknown') : lastKnown
  return (
    <>
      <Crumbs label={t('cluster:title')}>
        <span role="img" aria-label={t(`overview:${levels[level]}`)}>
          <StatusIcon name={level === 'fine' ? 'run' : level} />
        </span>
        {t('cluster:title')}
      </Crumbs>
      <PageHead
        title={title}
        size="headline"
        lead={isAway ? t('quorum:lead-away', { lastKnown }) : <Lead clusterStatus={clusterStatus} />}
        aside={
          <>
            {quorum.votes.length > 0 && <Votes clusterStatus={clusterStatus} />}
            {isOld && nodes.readAt !== null && <StaleNote readAt={nodes.readAt} />}
          </>
        }
      >
        <HeadlineClauses text={title} />
      </PageHead>
    </>
  )
}

function Lead({ clusterStatus }: { clusterStatus: ClusterStatus }) {
  const t = useT()
  const { present, expected, needed, unknown } = clusterStatus.quorum
  const { key } = quorumHeadlineOf(clusterStatus)
  // Also the state of a cluster that was just created, whose node does answer.
  if (key === 'unknown' && unknown === 'not-read-yet') return t('cluster:lead-reading')
  if (key === 'unknown')
    return unknown === null
      ? t('quorum:lead-unknownBare')
      : t('quorum:lead-unknown', { why: unknownReasonLabel(unknown, t) })
  return t(`quorum:lead-${key}`, { present: present ?? '?', total: expected ?? '?', needed: needed ?? '?' })
}

/** The votes, labelled if a node is missing, and the node whose view it is. */
function Votes({ clusterStatus: { quorum } }: { clusterStatus: ClusterStatus }) {
  const t = useT()
  const isWhole = quorum.votes.every(({ present }) => present === true)
  const leader =
    quorum.views.find(({ quorate }) => quorate === true) ?? quorum.views.find(({ quorate }) => quorate !== null)
  const note = (node: string) => {
    const present = quorum.votes.find((vote) => vote.node === node)?.present
    if (present === false && quorum.views.some((view) => view.node === node && isNodeResponding(view)))
      return t('quorum:noteApart')
    return t(present === true ? 'quorum:noteHere' : present === false ? 'quorum:noteGone' : 'quorum:noteUnknown')
  }
  return (
    <>
      <VotesDiagram quorum={quorum} large={quorum.votes.length <= 5} {...(isWhole ? {} : { note })} />
      {leader?.readAt && (
        <p className="text-xs text-ink-3">
          {t('quorum:asSeenBy', { node: sanitizeInlineName(leader.node), time: formatClock(leader.readAt, true) })}
        </p>
      )}
    </>
  )
}
