import type { GuestRow, NodeRow } from '@steward/contracts'
import {
  countGuests,
  type GuestCounts,
  guestName,
  guestStateDisplay,
  nodeStateDisplay,
  formatGuestMemory,
  unknownReasonLabel,
} from '../cluster/index.ts'
import { formatPercent } from '../format/index.ts'
import type { T } from '../messages/index.ts'
import { sanitizeInlineName } from '../ui/index.ts'
import type { MapCell } from './cells.ts'
import type { NodeFrame } from './shape.ts'

const buckets = ['running', 'trouble', 'unknown', 'stopped', 'paused', 'busy', 'off'] as const

export function describeGuestCounts(counts: GuestCounts, t: T): string {
  const seen = buckets.filter((bucket) => counts[bucket] > 0)
  if (seen.length === 0) return t('overview:noGuests')
  return seen.map((bucket) => t(`overview:n-${bucket}`, { count: counts[bucket] })).join(t('comma'))
}

export const hiddenGuestsNote = (t: T): string => t('overview:guestsHidden', { why: unknownReasonLabel('no-right', t) })

export const percentOrUnknown = (fraction: number | null, t: T): string =>
  fraction === null ? t('overview:notSeen') : formatPercent(fraction)

export const memoryShare = (of: Pick<NodeRow | GuestRow, 'memory' | 'memoryMax'>): number | null =>
  of.memory === null || of.memoryMax === null || of.memoryMax === 0 ? null : of.memory / of.memoryMax

function sayLoad(node: NodeRow, t: T): string {
  if (node.cpu === null && node.memory === null) return t('overview:frameLoadUnknown')
  return t('overview:frameLoad', {
    cpu: percentOrUnknown(node.cpu, t),
    memory: percentOrUnknown(memoryShare(node), t),
  })
}

const sayState = ({ word, reason }: { word: string; reason: string | null }) =>
  sanitizeInlineName(reason === null ? word : `${word} (${reason})`, 160)

export const describeNodeState = ({ node }: NodeFrame, t: T): string => sayState(nodeStateDisplay(node, t))

/** State, counts and load: the whole frame in one sentence. */
export function describeNodeFrame(frame: NodeFrame, t: T): string {
  const { node, guests, hidden } = frame
  return t('overview:frameLabel', {
    node: sanitizeInlineName(node.name),
    state: describeNodeState(frame, t),
    counts: hidden ? hiddenGuestsNote(t) : describeGuestCounts(countGuests(guests), t),
    load: sayLoad(node, t),
  })
}

export function describeMapCell(cell: MapCell, node: string, t: T): string {
  const [first] = cell.guests
  const last = cell.guests.at(-1)
  if (!first || !last) return ''
  if (cell.guests.length > 1) {
    const params = { count: cell.guests.length, node: sanitizeInlineName(node), from: first.id, to: last.id }
    return `${t('overview:cellMany', params)}: ${describeGuestCounts(countGuests(cell.guests), t)}`
  }
  const params = {
    name: guestName(first),
    id: first.id,
    node: sanitizeInlineName(node),
    state: sayState(guestStateDisplay(first, t)),
  }
  const said: string[] = [t('overview:cellGuest', params)]
  if (first.cpu !== null && first.unknown === null)
    said.push(
      t('overview:cellLoad', {
        cpu: formatPercent(first.cpu),
        memory: formatGuestMemory(memoryShare(first), t),
      }),
    )
  if (cell.task) said.push(t('overview:cellTask'))
  return said.join(' · ')
}
