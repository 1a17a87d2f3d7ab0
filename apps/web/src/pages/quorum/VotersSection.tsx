import type { QuorumStatus, QuorumStep } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useMemo } from 'react'
import { useClusterId } from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { type Column, DataTable, UntrustedText, Section, StatusLabel } from '../../ui/index.ts'
import { TryOnCopy } from '../../world-file/index.ts'
import { isNodeResponding } from './quorum-analysis.ts'

type Voter = {
  node: string | null
  votes: number
  present: boolean | null
  isUp: boolean
  fails?: QuorumStep
  returns?: QuorumStep
}

/** Every voter, and what happens if each one alone fails or returns. */
export function VotersSection({ quorum }: { quorum: QuorumStatus }) {
  const t = useT()
  const cluster = useClusterId()
  const { expected, needed } = quorum
  const columns = useMemo(() => toColumns(t, cluster, expected), [t, cluster, expected])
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
  const voters = votes.map((vote) => ({
    ...vote,
    isUp: views.some((view) => view.node === vote.node && isNodeResponding(view)),
  }))
  return [...voters, ...device].map(withSteps)
}

function toColumns(t: T, cluster: string, total: number | null): Column<Voter>[] {
  return [
    {
      id: 'voter',
      head: t('quorum:voter'),
      width: '12rem',
      cell: ({ node }) =>
        node === null ? (
          t('quorum:qdevice')
        ) : (
          <Link {...paths.node(cluster, node)}>
            <UntrustedText text={node} max={63} />
          </Link>
        ),
    },
    { id: 'votes', head: t('quorum:votesHeld'), onPhone: 'never', width: '5rem', cell: ({ votes }) => votes },
    {
      id: 'now',
      head: t('quorum:presence'),
      onPhone: 'beside',
      width: '9rem',
      cell: (voter) => <Presence {...voter} t={t} />,
    },
    {
      id: 'then',
      head: t('quorum:outcome'),
      onPhone: 'below',
      cell: (voter) => <Then voter={voter} total={total ?? '?'} t={t} />,
    },
  ]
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
  if (!step && voter.present === true && voter.votes > 0) return <span className="text-ink-3">–</span>
  if (!step)
    return <span className="text-ink-2">{t(voter.votes === 0 ? 'quorum:then-noVote' : 'quorum:then-uncounted')}</span>
  const outcome = outcomeOf(step)
  return (
    <StatusLabel {...variants[outcome]}>
      {t(`quorum:${voter.fails ? 'fails' : 'returns'}-${outcome}`, { votes: step.votes, total })}
    </StatusLabel>
  )
}
