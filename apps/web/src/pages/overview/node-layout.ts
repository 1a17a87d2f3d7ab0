import type { GuestRow, NodeRow } from '@steward/contracts'
import { sortRows } from '../../ui/index.ts'

const mapAboveNodes = 6
const mapAboveGuests = 40

export const needsMap = (nodes: readonly NodeRow[], guests: readonly GuestRow[]): boolean =>
  nodes.length > mapAboveNodes || guests.filter(({ template }) => !template).length > mapAboveGuests

export type NodeLayout = {
  /** Nodes beside each other. */
  across: 1 | 2 | 3 | 4
  /** Columns of guests below one node. */
  columns: 1 | 2 | 3
  /** Lines below one node, in all its columns. */
  lines: number
  isDense: boolean
}

/**
 * As many lines as fit into a window of 900 px. `most`: the number of guests on the fullest node. Below problems the
 * page scrolls anyway, so two rows of nodes need not be short.
 */
export function nodeLayoutOf(nodes: number, maxGuests: number, isBelowProblems = false): NodeLayout {
  const across = nodes === 2 || nodes === 4 ? nodes : nodes <= 1 ? 1 : 3
  const columns = across === 1 ? 3 : across === 2 && maxGuests > 7 ? 2 : 1
  const height = nodes > 4 && !isBelowProblems ? 3 : 9
  return { across, columns, lines: height * columns, isDense: isBelowProblems || nodes > 4 || maxGuests > 7 * columns }
}

/** By name. If not all fit, the last line is left for a link, and guests that need attention are never the ones cut. */
export function shownGuests(
  guests: readonly GuestRow[],
  lines: number,
  needsAttention: (guest: GuestRow) => boolean,
): readonly GuestRow[] {
  const byName = sortRows(guests, ({ name, id }) => name ?? id, false)
  if (byName.length <= lines) return byName
  const rank = (guest: GuestRow) => (needsAttention(guest) ? 0 : guest.webPage ? 1 : guest.state === 'running' ? 2 : 3)
  const kept = new Set(byName.toSorted((a, b) => rank(a) - rank(b)).slice(0, lines - 1))
  return byName.filter((guest) => kept.has(guest))
}
