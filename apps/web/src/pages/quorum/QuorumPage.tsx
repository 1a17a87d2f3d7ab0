import type { ClusterFacts } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import {
  ErrorNotice,
  partOf,
  rootRight,
  StaleNote,
  useCluster,
  useClusterId,
  useGuests,
  useNodes,
  VotesFigure,
  whyUnknown,
} from '../../facts/index.ts'
import { formatClock } from '../../format/index.ts'
import { Clauses, Forbidden, inSentence, LateTexts, Level, Loading, PageHead } from '../../ui/index.ts'
import { loadQuorumTexts, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { MembersSection } from '../../runs/index.ts'
import { headOf, isUp } from './judge.ts'
import { LinksSection } from './LinksSection.tsx'
import { MixedVersions } from './MixedVersions.tsx'
import { QdeviceSection } from './QdeviceSection.tsx'
import { QuorumNotes } from './QuorumNotes.tsx'
import { RightNow } from './RightNow.tsx'
import { StepsSection } from './StepsSection.tsx'
import { ViewsSection } from './ViewsSection.tsx'
import { VotersSection } from './VotersSection.tsx'

export function QuorumPage() {
  const t = useT()
  const { facts, error, again } = useCluster({ againMs: 15_000 })
  if (!facts)
    return (
      <>
        <PageHead title={t('shell:quorum')} />
        {error ? <ErrorNotice error={error} onAgain={again} /> : <Loading rows={6} />}
      </>
    )
  return (
    <LateTexts load={loadQuorumTexts} fallback={<Loading rows={6} />}>
      <Known facts={facts} />
    </LateTexts>
  )
}

const levels = { fine: 'levelFine', critical: 'levelCritical', warn: 'levelWarn', unknown: 'levelUnknown' } as const

function Known({ facts }: { facts: ClusterFacts }) {
  const t = useT()
  const nodes = useNodes()
  const { quorum } = facts
  const isOld = nodes.isStale || facts.connection.state !== 'connected'
  const head = headOf(facts)
  // Old values may be shown, but nothing is called fine by them.
  const level = isOld && head.level === 'fine' ? 'unknown' : head.level
  const lastKnown = t(`quorum:head-${head.key}`)
  const isAway = facts.connection.state === 'away' && quorum.state !== 'single-node' && quorum.state !== 'unknown'
  const title = isAway ? t('quorum:head-unknown') : lastKnown
  return (
    <>
      <PageHead
        title={title}
        size="headline"
        lead={isAway ? t('quorum:lead-away', { lastKnown }) : <Lead facts={facts} />}
        aside={
          <>
            {quorum.votes.length > 0 && <Figure facts={facts} />}
            {isOld && nodes.readAt !== null && <StaleNote readAt={nodes.readAt} />}
          </>
        }
      >
        <Clauses text={title} />
      </PageHead>
      <div className={isOld ? 'text-ink-3' : undefined}>
        <Level worst={level} label={t(`overview:${levels[level]}`)} />
        <Sections facts={facts} />
      </div>
    </>
  )
}

function Lead({ facts }: { facts: ClusterFacts }) {
  const t = useT()
  const { present, expected, needed, unknown } = facts.quorum
  const { key } = headOf(facts)
  if (key === 'unknown')
    return unknown === null ? t('quorum:lead-unknownBare') : t('quorum:lead-unknown', { why: whyUnknown(unknown, t) })
  return t(`quorum:lead-${key}`, { present: present ?? '?', total: expected ?? '?', needed: needed ?? '?' })
}

function Sections({ facts }: { facts: ClusterFacts }) {
  const { quorum } = facts
  const guests = useGuests()
  if (quorum.state === 'single-node')
    return (
      <>
        <MembersSection quorum={quorum} />
        <MixedVersions />
      </>
    )
  if (quorum.state === 'unknown' || quorum.unknown === 'no-right') return <NotKnown facts={facts} />
  const isCut = quorum.state === 'lost' || quorum.state === 'split'
  return (
    <>
      {isCut && <RightNow split={quorum.state === 'split'} isBlind={!guests.isLoading && guests.rows.length === 0} />}
      <StepsSection quorum={quorum} />
      <QuorumNotes facts={facts} />
      <VotersSection quorum={quorum} />
      <MembersSection quorum={quorum} />
      <ViewsSection quorum={quorum} />
      <QdeviceSection quorum={quorum} isRead={(partOf(facts, 'qdevice')?.readAt ?? null) !== null} />
      <LinksSection />
      <MixedVersions />
    </>
  )
}

function NotKnown({ facts: { quorum } }: { facts: ClusterFacts }) {
  const t = useT()
  const cluster = useClusterId()
  // Either the API token or the user lacks the permission. The page of the permission check shows which.
  if (quorum.unknown === 'no-right')
    return (
      <Forbidden>
        {t('guest:right', rootRight)}{' '}
        <Link className="link" {...paths.permissions(cluster)}>
          {t('overview:to-permissions')}
        </Link>
      </Forbidden>
    )
  return (
    <>
      <ViewsSection quorum={quorum} />
      <LinksSection />
    </>
  )
}

/** The votes, labelled if a node is missing, and the node whose view it is. */
function Figure({ facts: { quorum } }: { facts: ClusterFacts }) {
  const t = useT()
  const isWhole = quorum.votes.every(({ present }) => present === true)
  const leader =
    quorum.views.find(({ quorate }) => quorate === true) ?? quorum.views.find(({ quorate }) => quorate !== null)
  const note = (node: string) => {
    const present = quorum.votes.find((vote) => vote.node === node)?.present
    if (present === false && quorum.views.some((view) => view.node === node && isUp(view))) return t('quorum:noteApart')
    return t(present === true ? 'quorum:noteHere' : present === false ? 'quorum:noteGone' : 'quorum:noteUnknown')
  }
  return (
    <>
      <VotesFigure quorum={quorum} large={quorum.votes.length <= 5} {...(isWhole ? {} : { note })} />
      {leader?.readAt && (
        <p className="text-xs text-ink-3">
          {t('quorum:asSeenBy', { node: inSentence(leader.node), time: formatClock(leader.readAt, true) })}
        </p>
      )}
    </>
  )
}
