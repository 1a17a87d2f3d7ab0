import { reachOf } from '@steward/verdicts'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { NodeStateText } from '../../cluster/index.ts'
import type { T } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { sanitizeInlineName, Tag, UnknownValue, UntrustedText } from '../../ui/index.ts'
import { type GuestLine, GuestName, noteOf } from '../guest-updates/index.ts'
import type { GuestOutage } from './estimate.ts'
import type { Slot } from './Timeline.tsx'
import type { NodeLine } from './use-node-lines.ts'

/** A node or a guest in the table of updates. */
export type UpdateRow = Record<'name' | 'system' | 'count' | 'security' | 'downtime' | 'note', ReactNode> & {
  group: 'nodes' | 'guests'
  id: string
  label: string
  slot: Slot | null
}
type Context = { t: T; cluster: string }

const maxTags = 2
const maxNames = 3
const dash = <span className="text-ink-3 max-sm:hidden">–</span>

function SecurityFixes({ names }: { names: readonly string[] }) {
  if (names.length === 0) return dash
  return (
    <span className="flex flex-wrap items-center gap-1">
      {names.slice(0, maxTags).map((name) => (
        <Tag key={name} text={name} />
      ))}
      {names.length > maxTags && <span className="text-xs text-ink-3">+{names.length - maxTags}</span>}
    </span>
  )
}

function describeOutage({ guests, minutes }: GuestOutage, t: T): string {
  const names =
    guests.length > maxNames
      ? t('updates:guests', { count: guests.length })
      : guests.map(({ name, id }) => sanitizeInlineName(name ?? id, 30)).join(t('comma'))
  return t('updates:outage', { names, minutes })
}

function nodeCount({ node, count, isUnread, isOld, isUnrefreshed, hasRepositoryProblem }: NodeLine, t: T): ReactNode {
  if (count === 0 && (isOld || isUnrefreshed))
    return <UnknownValue why={t(isOld ? 'updates:oldShort' : 'updates:unrefreshedShort')} />
  if (count === 0 && hasRepositoryProblem) return <UnknownValue why={t('overview:updatesBadRepository')} />
  if (count !== null) return count === 0 ? t('updates:upToDate') : t('updates:count', { count })
  if (!reachOf(node).isMember) return <NodeStateText node={node} />
  return isUnread ? <UnknownValue why={t('updates:unread')} /> : '…'
}

function nodeDowntime({ hasWork, estimate, hasNoPlan }: NodeLine, t: T): ReactNode {
  if (!hasWork) return dash
  if (!estimate) return hasNoPlan ? <UnknownValue why={t('updates:noEstimate')} /> : '…'
  return estimate.outages.map((outage) => describeOutage(outage, t)).join(' · ') || t('updates:noDowntime')
}

/** `startsAt` is undefined for a node that is not selected. */
export function nodeRow(line: NodeLine, startsAt: number | undefined, { t, cluster }: Context): UpdateRow {
  const { node, after, secure, isReadingFixes, estimate } = line
  const change = after !== null && after !== node.version ? ` → ${after}` : ''
  return {
    group: 'nodes',
    id: node.name,
    label: node.name,
    name: (
      <Link {...paths.node(cluster, node.name, 'updates')}>
        <UntrustedText text={node.name} max={63} />
      </Link>
    ),
    system: <UntrustedText text={`PVE ${node.version ?? '?'}${change}`} max={80} />,
    count: nodeCount(line, t),
    security: secure.length === 0 && isReadingFixes ? '…' : <SecurityFixes names={secure} />,
    downtime: nodeDowntime(line, t),
    note: null,
    slot: estimate && startsAt !== undefined ? { startsAt, phases: estimate.phases } : null,
  }
}

const guestPhases = [
  ['migrate', 'saveSec'],
  ['install', 'installSec'],
  ['reboot', 'rebootSec'],
  ['check', 'checkSec'],
] as const

export function guestRow(line: GuestLine, startsAt: number | undefined, { t, cluster }: Context): UpdateRow {
  const { guest, count, estimate, hidesPackages } = line
  const phases = guestPhases.map(([kind, field]) => ({ kind, minutes: (estimate?.[field] ?? 0) / 60 }))
  return {
    group: 'guests',
    id: guest.id,
    label: guest.name ?? guest.id,
    name: <GuestName line={line} cluster={cluster} />,
    system: count && <UntrustedText text={count.system} max={32} />,
    count: count && t('updates:count', { count: count.packages }),
    security: count?.security ? (
      <SecurityFixes names={count.security} />
    ) : (
      count && <UnknownValue why={t(hidesPackages ? 'guestUpdates:packagesHidden' : 'guestUpdates:securityUnknown')} />
    ),
    downtime: estimate?.rebootSec
      ? t('guestUpdates:rebootOf', { minutes: Math.ceil(estimate.rebootSec / 60) })
      : t(count?.needsReboot ? 'guestUpdates:needsReboot' : 'guestUpdates:noReboot'),
    note: noteOf(line, t),
    slot: startsAt === undefined ? null : { startsAt, phases },
  }
}
