import { Link } from '@tanstack/react-router'
import { useMemo } from 'react'
import {
  countGuests,
  type GuestCounts,
  mayHideGuests,
  NodeStateText,
  type ClusterData,
  useClusterId,
} from '../cluster/index.ts'
import { formatCount, percentQuantity } from '../format/index.ts'
import { type T, useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { type Column, cx, DataTable, QuantityText, UntrustedText } from '../ui/index.ts'
import { memoryShare, describeGuestCounts, hiddenGuestsNote } from './descriptions.ts'
import type { NodeRow } from '@steward/contracts'
import { reachOf } from '@steward/verdicts'

/** `hidden`: guests may be there that this user may not see. */
type Line = { node: NodeRow; counts: GuestCounts; hidden: boolean; votes: number | null }

export function MapTable({ clusterData }: { clusterData: ClusterData }) {
  const t = useT()
  const cluster = useClusterId()
  const lines = useMemo(() => {
    const own = Map.groupBy(clusterData.guests, (guest) => guest.node)
    const votes = new Map(clusterData.cluster.quorum.votes.map((vote) => [vote.node, vote.votes]))
    return clusterData.nodes.map((node) => ({
      node,
      counts: countGuests(own.get(node.name) ?? []),
      hidden: mayHideGuests(node, clusterData),
      votes: votes.get(node.name) ?? node.votes,
    }))
  }, [clusterData])
  const columns = useMemo(() => toColumns(t, cluster), [t, cluster])
  return (
    <DataTable
      label={t('overview:map')}
      columns={columns}
      rows={lines}
      keyOf={({ node }) => node.id}
      isOld={({ node }) => !reachOf(node).isMember || !reachOf(node).hasFigures}
    />
  )
}

const countColumns = [
  ['running', 'runningWord'],
  ['trouble', 'troubleWord'],
  ['stopped', 'stoppedWord'],
  ['off', 'offWord'],
  ['unknown', 'unknownWord'],
] as const

function toColumns(t: T, cluster: string): Column<Line>[] {
  return [
    {
      id: 'node',
      head: t('overview:node'),
      sortBy: ({ node }) => node.name,
      cell: ({ node }) => (
        <Link {...paths.node(cluster, node.name)}>
          <UntrustedText text={node.name} max={63} />
        </Link>
      ),
    },
    { id: 'state', head: t('overview:state'), onPhone: 'beside', cell: ({ node }) => <NodeStateText node={node} /> },
    {
      id: 'counts',
      head: t('overview:guests'),
      onPhone: 'below',
      align: 'end',
      sortBy: ({ counts }) => counts.all,
      cell: ({ counts, hidden }) => (
        <>
          <span className="sm:hidden">{hidden ? hiddenGuestsNote(t) : describeGuestCounts(counts, t)}</span>
          <span className="max-sm:hidden" title={hidden ? hiddenGuestsNote(t) : undefined}>
            {hidden ? '?' : formatCount(counts.all - counts.templates)}
          </span>
        </>
      ),
    },
    ...countColumns.map(([bucket, head]): Column<Line> => ({
      id: bucket,
      head: t(`overview:${head}`),
      onPhone: 'never',
      align: 'end',
      sortBy: ({ counts }) => counts[bucket],
      cell: ({ counts, hidden }) => (
        <span
          className={cx(
            bucket === 'trouble' && counts.trouble > 0 && 'font-medium text-critical',
            counts[bucket] === 0 && 'text-ink-3',
          )}
        >
          {hidden ? '?' : formatCount(counts[bucket])}
        </span>
      ),
    })),
    load('cpu', t('overview:cpu24').split(/[,，]/)[0] ?? '', ({ node }) => node.cpu),
    load('memory', t('overview:memory'), ({ node }) => memoryShare(node)),
    {
      id: 'votes',
      head: t('overview:vote'),
      onPhone: 'never',
      align: 'end',
      cell: ({ votes }) => (votes === null ? <span className="text-ink-3">–</span> : votes),
    },
  ]
}

const load = (id: string, head: string, of: (line: Line) => number | null): Column<Line> => ({
  id,
  head,
  onPhone: 'never',
  align: 'end',
  sortBy: of,
  cell: (line) => {
    const fraction = of(line)
    return <QuantityText quantity={fraction === null ? null : percentQuantity(fraction)} />
  },
})
