import type { ClusterStatus } from '@steward/contracts'
import { StaleNote, useFindings, useGuests, useNodes, VotesDiagram, unknownReasonLabel } from '../../cluster/index.ts'
import { formatClock, formatDateTime } from '../../format/index.ts'
import { localeOf, useT } from '../../messages/index.ts'
import { Badge, HeadlineClauses, Crumbs, StatusIcon, sanitizeInlineName, PageHead } from '../../ui/index.ts'
import { joinNames } from '../quorum-repair/index.ts'
import { quorumHeadlineOf, isNodeResponding, offlineNodesOf } from './quorum-analysis.ts'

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
  const offline = offlineNodesOf(quorum)
  const online = quorum.votes.filter(({ present }) => present).map(({ node }) => node)
  const isLost = head.key === 'lost' && offline.length > 0
  const isAlone = head.key === 'lowered' && offline.length > 0
  const since = useQuorumLoss()?.since
  const named = isLost ? offline : online
  const lastKnown =
    isLost || isAlone
      ? t(isLost ? 'quorum:headOffline' : 'quorum:headAlone', { names: joinNames(t, named), count: named.length })
      : t(`quorum:head-${head.key}`)
  const isAway =
    clusterStatus.connection.state === 'away' && quorum.state !== 'single-node' && quorum.state !== 'unknown'
  const title = isAway ? t('quorum:head-unknown') : lastKnown
  return (
    <>
      <Crumbs label={t('cluster:title')}>
        {isLost && !isAway ? (
          <Badge kind="critical">{t('quorum:critical')}</Badge>
        ) : (
          <>
            <span role="img" aria-label={t(`overview:${levels[level]}`)}>
              <StatusIcon name={level === 'fine' ? 'run' : level} />
            </span>
            {t('cluster:title')}
          </>
        )}
        {isLost && since && <span>{t('quorum:since', { time: formatDateTime(since, localeOf(t)) })}</span>}
      </Crumbs>
      <PageHead
        hidesAside={!isOld && (level === 'critical' || offline.length > 0)}
        title={title}
        size="headline"
        lead={
          isAway ? (
            t('quorum:lead-away', { lastKnown })
          ) : isLost ? (
            <LostLead online={online} />
          ) : (
            <Lead clusterStatus={clusterStatus} />
          )
        }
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

/** Guests do not keep running on a node that HA is about to reset. */
function LostLead({ online }: { online: readonly string[] }) {
  const t = useT()
  const params = useQuorumLoss()?.params
  const hasRunning = useGuests().rows.some(({ node, state }) => online.includes(node) && state === 'running')
  if (params?.['context'] === 'ha') return t('quorum:leadReset', { names: sanitizeInlineName(String(params['nodes'])) })
  return hasRunning ? t('quorum:leadOffline', { names: joinNames(t, online) }) : t('overview:quorumLostText')
}

const useQuorumLoss = () =>
  useFindings().rows.find(({ rule, resolvedAt }) => rule === 'quorum-lost' && resolvedAt === null)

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
