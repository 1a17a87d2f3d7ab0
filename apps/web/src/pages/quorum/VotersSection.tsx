import type { QuorumStatus, QuorumStep, QuorumView } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useMemo } from 'react'
import { pveQuery } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { formatClock } from '../../format/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { type Column, DataTable, UntrustedText, Section, StatusLabel } from '../../ui/index.ts'
import { TryOnCopy } from '../../world-file/index.ts'
import { corosyncLinksOf, type LinkedNode } from './links.ts'
import { listNames } from './names.ts'
import { isNodeResponding } from './quorum-analysis.ts'

type Voter = {
  node: string | null
  votes: number | null
  present: boolean | null
  isUp: boolean
  view?: QuorumView | undefined
  fails?: QuorumStep
  returns?: QuorumStep
}

/** Every voter, how it sees the cluster, and what happens if each one alone fails or returns. */
export function VotersSection({ quorum }: { quorum: QuorumStatus }) {
  const t = useT()
  const cluster = useClusterId()
  const { expected, needed } = quorum
  const links = useQuery({ ...pveQuery(cluster, 'clusterNodes', {}), staleTime: 60_000 }).data?.data
  const columns = useMemo(
    () => toColumns(t, cluster, quorum, corosyncLinksOf(links ?? []).nodes),
    [t, cluster, quorum, links],
  )
  const voters = useMemo(() => votersOf(quorum), [quorum])
  const small = expected === null || needed === null ? null : t('quorum:votesSmall', { needed, total: expected })
  return (
    <Section label={t('quorum:votes')} small={small}>
      {voters.length === 0 ? (
        <p className="text-sm text-ink-2">{t('quorum:votesNone')}</p>
      ) : (
        <DataTable
          label={t('quorum:votes')}
          columns={columns}
          rows={voters}
          keyOf={({ node }) => (node === null ? 'qdevice' : `node ${node}`)}
          isOld={({ present }) => present === null}
        />
      )}
      <div className="pt-2.5">
        <TryOnCopy what="failure" />
      </div>
    </Section>
  )
}

function votersOf({ votes, views, qdevice, ifFails, ifReturns }: QuorumStatus): Voter[] {
  const withSteps = (voter: Voter): Voter => {
    const fails = ifFails.find(({ node }) => node === voter.node)
    const returns = ifReturns.find(({ node }) => node === voter.node)
    return { ...voter, ...(fails && { fails }), ...(returns && { returns }) }
  }
  const device: Voter[] = qdevice
    ? [{ node: null, votes: qdevice.votes, present: qdevice.state === 'Connected', isUp: false }]
    : []
  const members = votes.length > 0 ? votes : views.map(({ node }) => ({ node, votes: null, present: null }))
  const voters = members.map((vote) => ({
    ...vote,
    view: views.find(({ node }) => node === vote.node),
    isUp: views.some((view) => view.node === vote.node && isNodeResponding(view)),
  }))
  return [...voters, ...device].map(withSteps)
}

function toColumns(t: T, cluster: string, quorum: QuorumStatus, links: readonly LinkedNode[]): Column<Voter>[] {
  return [
    {
      id: 'voter',
      head: t('quorum:voter'),
      cell: ({ node }) =>
        node === null ? (
          t('quorum:qdevice')
        ) : (
          <Link {...paths.node(cluster, node)}>
            <UntrustedText text={node} max={63} />
          </Link>
        ),
    },
    { id: 'votes', head: t('quorum:votesHeld'), onPhone: 'never', width: '5rem', cell: ({ votes }) => votes ?? '?' },
    {
      id: 'now',
      head: t('quorum:presence'),
      onPhone: 'beside',
      cell: (voter) => <Presence {...voter} t={t} />,
    },
    {
      id: 'then',
      head: t('quorum:outcome'),
      onPhone: 'below',
      cell: (voter) => <Then voter={voter} total={quorum.expected ?? '?'} t={t} />,
    },
    {
      id: 'view',
      head: t('quorum:ownView'),
      onPhone: 'below',
      cell: ({ view }) => view && <OwnView view={view} quorum={quorum} t={t} />,
    },
    {
      id: 'links',
      head: t('quorum:links'),
      onPhone: 'below',
      cell: ({ node }) =>
        [...(links.find((linked) => linked.node === node)?.links ?? [])].map(([number, address]) => (
          <span key={number} className="block" title={t('quorum:link', { number })}>
            <UntrustedText text={address} max={80} mono />
          </span>
        )),
    },
  ]
}

function OwnView({ view, quorum, t }: { view: QuorumView; quorum: QuorumStatus; t: T }) {
  const { online, quorate, notAsked } = view
  if (online === null)
    return (
      <StatusLabel mark="unknown" tone="unknown" wrap>
        {t(`quorum:notAsked-${notAsked ?? 'failed'}`)}
      </StatusLabel>
    )
  const missing = quorum.votes.map(({ node }) => node).filter((node) => !online.includes(node))
  const state = quorate === null ? t('notKnown') : t(quorate ? 'quorum:saysQuorum' : 'quorum:saysNoQuorum')
  return (
    <span className={quorate === false ? 'font-medium text-critical' : 'text-ink-2'}>
      {missing.length === 0
        ? t('quorum:seesAll', { state })
        : t('quorum:seesNot', { state, names: listNames(missing, 4) })}
      {view.readAt !== null && <span className="font-normal text-ink-3"> · {formatClock(view.readAt, true)}</span>}
    </span>
  )
}

function Presence({ present, isUp: isOn, t }: Pick<Voter, 'present' | 'isUp'> & { t: T }) {
  if (present === null)
    return (
      <StatusLabel mark="unknown" tone="unknown">
        {t('quorum:presentUnknown')}
      </StatusLabel>
    )
  if (present) return <StatusLabel mark="run">{t('quorum:present')}</StatusLabel>
  return (
    <StatusLabel mark="critical" tone="critical">
      {t(isOn ? 'quorum:apart' : 'quorum:gone')}
    </StatusLabel>
  )
}

const variants = {
  on: { mark: 'ok', tone: 'plain' },
  stop: { mark: 'warn', tone: 'warn' },
  unknown: { mark: 'unknown', tone: 'unknown' },
} as const
const outcomeOf = ({ quorate }: QuorumStep) => (quorate === null ? 'unknown' : quorate ? 'on' : 'stop')

function Then({ voter, total, t }: { voter: Voter; total: number | string; t: T }) {
  const step = voter.fails ?? voter.returns
  // Without quorum there is nothing left that a failure could stop.
  if (!step && voter.present === true && voter.votes !== 0) return <span className="text-ink-3">–</span>
  if (!step)
    return <span className="text-ink-2">{t(voter.votes === 0 ? 'quorum:then-noVote' : 'quorum:then-uncounted')}</span>
  const outcome = outcomeOf(step)
  return (
    <StatusLabel {...variants[outcome]} wrap>
      {t(`quorum:${voter.fails ? 'fails' : 'returns'}-${outcome}`, { votes: step.votes, total })}
    </StatusLabel>
  )
}
