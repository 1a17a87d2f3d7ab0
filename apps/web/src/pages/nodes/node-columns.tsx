import type { NodeRow } from '@steward/contracts'
import { reachOf } from '@steward/verdicts'
import type { ReactNode } from 'react'
import { NodeRowActions } from '../../actions/index.ts'
import { useNow } from '../../api/index.ts'
import { nodeStateDisplay, NodeStateText, type FindingsBySubject, usageFraction, Uptime } from '../../cluster/index.ts'
import { formatAge, formatCount, formatDateTime, percentQuantity } from '../../format/index.ts'
import { type T, useLocale } from '../../messages/index.ts'
import {
  type Column,
  QuantityText,
  sanitizeInlineName,
  MeterWithPercent,
  UntrustedText,
  Sparkline,
} from '../../ui/index.ts'
import { nodeNameColumn } from '../findings/index.ts'
import type { NodeLine } from './node-lines.ts'
import { DiskHealth, UpdateCount } from './node-summaries.tsx'

const sorted = () => null
// Missing data is drawn as one hatched gap, not as an empty line.
const unread = [null, null]

export function nodeColumns(t: T, cluster: string, findings: FindingsBySubject): Column<NodeLine>[] {
  const columns: Column<NodeLine>[] = [
    { ...nodeNameColumn(cluster, findings), head: t('nodes:node'), width: '7rem' },
    { id: 'state', head: t('nodes:state'), onPhone: 'beside', cell: (line) => <StateCell {...line} /> },
    {
      id: 'cpu',
      head: t('nodes:cpu'),
      onPhone: 'below',
      width: '11rem',
      cell: ({ node, history }) => (
        <span className="flex items-center gap-3 max-sm:*:[svg]:flex-1">
          <span className="w-19 flex-none text-ink-3 sm:hidden">{t('nodes:cpuShort')}</span>
          <Sparkline
            values={history?.cpu ?? unread}
            label={t('overview:cpuOf', { node: sanitizeInlineName(node.name) })}
            width={96}
          />
          <span className="min-w-11 text-end whitespace-nowrap">
            <QuantityText
              quantity={node.cpu === null ? null : percentQuantity(node.cpu)}
              tone={findings.meter('cpu', node.cpu).tone}
            />
          </span>
        </span>
      ),
    },
    {
      id: 'memory',
      head: t('nodes:memory'),
      onPhone: 'below',
      width: '9rem',
      cell: ({ node }) => {
        const fraction = usageFraction(node.memory, node.memoryMax)
        return (
          <span className="flex items-center gap-3 *:last:flex-1">
            <span className="w-19 flex-none text-ink-3 sm:hidden">{t('nodes:memory')}</span>
            <MeterWithPercent
              fraction={fraction}
              tone={findings.meter('memory', fraction).tone}
              label={t('overview:memoryUsed', { node: sanitizeInlineName(node.name) })}
            />
          </span>
        )
      },
    },
    {
      id: 'guests',
      head: t('nodes:guests'),
      onPhone: 'never',
      align: 'end',
      cell: ({ running, all }) => (
        <span title={t('nodes:guestsWhy')}>
          {running === null ? '?' : formatCount(running)}{' '}
          <span className="text-ink-3">/ {all === null ? '?' : formatCount(all)}</span>
        </span>
      ),
    },
    {
      id: 'up',
      from: 'lg',
      head: t('nodes:up'),
      onPhone: 'never',
      align: 'end',
      cell: ({ node }) => <Uptime since={node.startedAt} />,
    },
    {
      id: 'version',
      from: 'lg',
      head: t('nodes:version'),
      onPhone: 'never',
      align: 'end',
      cell: ({ node }) => <Or value={node.version} />,
    },
  ]
  const actions: Column<NodeLine> = {
    id: 'actions',
    head: t('actions:all'),
    headCell: <span className="sr-only">{t('actions:all')}</span>,
    onPhone: 'never',
    align: 'end',
    cell: ({ node }) => <NodeRowActions node={node} />,
  }
  return [
    ...columns.map((column) => ({ ...column, sortBy: sorted })),
    {
      id: 'updates',
      head: t('updates:title'),
      onPhone: 'below',
      cell: ({ node }) => (
        <Labelled label={t('updates:title')}>
          <UpdateCount node={node} />
        </Labelled>
      ),
    },
    {
      id: 'disks',
      head: t('node:disks'),
      onPhone: 'below',
      cell: ({ node }) => (
        <Labelled label={t('node:disks')}>
          <DiskHealth node={node} />
        </Labelled>
      ),
    },
    actions,
  ]
}

/** A card on a phone has no column heads, and is one link as a whole. */
const Labelled = ({ label, children }: { label: string; children: ReactNode }) => (
  <span className="flex gap-3 max-sm:pointer-events-none">
    <span className="w-19 flex-none text-ink-3 sm:hidden">{label}</span>
    {children}
  </span>
)

function Or({ value }: { value: string | number | null }) {
  if (value === null) return <span className="text-ink-3">?</span>
  return (
    <span className="text-ink-2">
      <UntrustedText text={String(value)} max={24} />
    </span>
  )
}

/** Why a node is unhealthy, unless the lines below explain it better. */
function reasonOf(node: NodeRow, t: T): string | null {
  if (node.ghost || node.stalledSince !== null || node.unknown === 'no-right') return null
  if (node.state === 'offline') return t('nodes:awayWhy')
  return nodeStateDisplay(node, t).reason
}

const below = 'block ps-4.75 text-xs leading-[1.35] text-ink-3'

/** A node's state with the reason below it; on a phone also the number of running guests. */
function StateCell({ node, running, all }: NodeLine) {
  const { t } = useLocale()
  const lacksRight = node.unknown === 'no-right'
  const reason = reasonOf(node, t)
  return (
    <>
      <NodeStateText node={node} />
      {reason !== null && <small className={below}>{reason}</small>}
      {node.ghost && <small className={below}>{t('nodes:ghostWhy')}</small>}
      {reachOf(node).isMember && node.stalledSince !== null && <Stalled since={node.stalledSince} />}
      {lacksRight && <small className={below}>{t('nodes:noFigures', { node: sanitizeInlineName(node.name) })}</small>}
      <small className={`${below} sm:hidden`}>
        {running !== null &&
          all !== null &&
          t('nodes:guestsOf', { running: formatCount(running), all: formatCount(all) })}
      </small>
    </>
  )
}

function Stalled({ since }: { since: number }) {
  const { t, locale } = useLocale()
  const now = useNow()
  return (
    <small className={below}>
      {t('nodes:stalledSince', { time: formatDateTime(since, locale), age: formatAge(now - since, locale) })}
    </small>
  )
}
