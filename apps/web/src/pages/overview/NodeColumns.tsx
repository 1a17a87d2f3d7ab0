import type { GuestRow, NodeRow } from '@steward/contracts'
import { reachOf } from '@steward/verdicts'
import { Link } from '@tanstack/react-router'
import { useNow } from '../../api/index.ts'
import {
  isInError,
  mayHideGuests,
  nodeStateDisplay,
  type ClusterData,
  worstFindingTone,
  useClusterId,
  useFindingsBySubject,
  unknownReasonLabel,
} from '../../cluster/index.ts'
import { formatAge } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { cx, UntrustedText, sortRows, StatusLabel } from '../../ui/index.ts'
import { FindingMark } from '../findings/index.ts'
import { GuestLine } from './GuestLine.tsx'
import { nodeLayoutOf, type NodeLayout, shownGuests } from './node-layout.ts'
import { NodeLoads } from './NodeLoads.tsx'

const acrossClasses = {
  1: '',
  2: 'md:grid-cols-2',
  3: 'sm:grid-cols-2 md:grid-cols-3',
  4: 'sm:grid-cols-2 xl:grid-cols-4',
}
const columnClasses = { 1: '', 2: 'sm:columns-2', 3: 'sm:columns-2 md:columns-3' }

/** Each node with its load and its guests. */
export function NodeColumns({ clusterData, brief }: { clusterData: ClusterData; brief: boolean }) {
  const byNode = Map.groupBy(
    clusterData.guests.filter(({ template }) => !template),
    ({ node }) => node,
  )
  const layout = nodeLayoutOf(
    clusterData.nodes.length,
    Math.max(0, ...[...byNode.values()].map(({ length }) => length)),
    brief,
  )
  return (
    <div className={cx('grid grid-cols-1 gap-x-6 gap-y-4 py-5 xl:gap-x-10', acrossClasses[layout.across])}>
      {sortRows(clusterData.nodes, ({ name }) => name, false).map((node) => (
        <NodeColumn
          key={node.id}
          node={node}
          guests={byNode.get(node.name) ?? []}
          clusterData={clusterData}
          layout={layout}
        />
      ))}
    </div>
  )
}

type Props = { node: NodeRow; guests: readonly GuestRow[]; clusterData: ClusterData; layout: NodeLayout }

function NodeColumn({ node, guests, clusterData, layout }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const findings = useFindingsBySubject()
  const shown = shownGuests(
    guests,
    layout.lines,
    (guest) => isInError(guest) || worstFindingTone(findings.guest(guest)) !== undefined,
  )
  const line = cx(
    'flex break-inside-avoid items-center gap-2 border-t border-line text-sm max-sm:min-h-touch',
    layout.isDense ? 'min-h-7' : 'min-h-8.5',
  )
  return (
    <section className="min-w-0" aria-labelledby={`node-${node.id}`}>
      <div className="flex items-baseline gap-x-1">
        <h2 id={`node-${node.id}`} className="min-w-0 truncate text-lg font-semibold">
          <Link {...paths.node(cluster, node.name)} className="link-quiet max-sm:inline-block max-sm:py-2.5">
            <UntrustedText text={node.name} max={63} />
          </Link>
        </h2>
        {reachOf(node).isMember && <FindingMark rows={findings.node(node)} />}
        <span className="ms-auto text-xs whitespace-nowrap text-ink-3">
          <NodeStanding node={node} />
        </span>
      </div>
      <NodeLoads node={node} storages={clusterData.storages} isWide={layout.across === 1} />
      <ul className={cx('gap-x-6 xl:gap-x-10', columnClasses[layout.columns])}>
        {shown.map((guest) => (
          <li key={guest.id} className={line}>
            <GuestLine guest={guest} />
          </li>
        ))}
        {shown.length < guests.length && (
          <li className={line}>
            <Link {...paths.guests(cluster)} search={{ node: node.name }} className="tap link-action ms-5">
              {t('overview:moreGuests', { count: guests.length - shown.length })}
            </Link>
          </li>
        )}
        {guests.length === 0 && (
          <li className={cx(line, 'text-ink-3')}>
            {mayHideGuests(node, clusterData)
              ? t('overview:guestsHidden', { why: unknownReasonLabel('no-right', t) })
              : t('overview:noGuests')}
          </li>
        )}
      </ul>
    </section>
  )
}

function NodeStanding({ node }: { node: NodeRow }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const { mark, tone, word } = nodeStateDisplay(node, t)
  if (mark === 'ok')
    return node.startedAt === null ? word : t('overview:onlineFor', { age: formatAge(now - node.startedAt, locale) })
  return (
    <StatusLabel mark={mark} tone={tone}>
      {word}
    </StatusLabel>
  )
}
