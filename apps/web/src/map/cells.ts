import type { GuestRow } from '@steward/contracts'
import { guestCountBucketOf, isInError } from '../cluster/index.ts'

/** How a guest's cell is drawn. Running guests have three shades, by load. */
export type CellVariant =
  | 'low'
  | 'mid'
  | 'high'
  | 'busy'
  | 'stopped'
  | 'off'
  | 'paused'
  | 'unknown'
  | 'warn'
  | 'critical'

/** One guest, or several when there is no room for each. */
export type MapCell = { guests: readonly GuestRow[]; variant: CellVariant; lock: boolean; task: boolean }

const someLoad = 0.12
const muchLoad = 0.6

export function cellVariantOf(guest: GuestRow): CellVariant {
  const bucket = guestCountBucketOf(guest)
  if (bucket === 'trouble') return isInError(guest) ? 'critical' : 'warn'
  if (bucket === 'running') return (guest.cpu ?? 0) < someLoad ? 'low' : (guest.cpu ?? 0) < muchLoad ? 'mid' : 'high'
  return bucket === 'templates' ? 'off' : bucket
}

const isTrouble = (variant: CellVariant) => variant === 'critical' || variant === 'warn'

const toCell = (guest: GuestRow, busy: ReadonlySet<string>): MapCell => ({
  guests: [guest],
  variant: cellVariantOf(guest),
  lock: guest.lock !== null,
  task: busy.has(guest.id),
})

/**
 * Turns a node's guests into cells, ordered by VMID so that each keeps its position. When several guests share a cell,
 * the groups stay fixed; a guest with a problem moves to its own cell at the end.
 */
export function toMapCells(guests: readonly GuestRow[], busy: ReadonlySet<string>, perCell: number): MapCell[] {
  if (perCell === 1) return guests.map((guest) => toCell(guest, busy))
  const cells: MapCell[] = []
  const apart: MapCell[] = []
  for (let from = 0; from < guests.length; from += perCell) {
    const group: MapCell[] = []
    for (const guest of guests.slice(from, from + perCell)) {
      const cell = toCell(guest, busy)
      ;(isTrouble(cell.variant) ? apart : group).push(cell)
    }
    if (group.length > 0) cells.push(together(group))
  }
  return [...cells, ...apart]
}

function together(group: readonly MapCell[]): MapCell {
  const counts = new Map<CellVariant, number>()
  for (const { variant } of group) counts.set(variant, (counts.get(variant) ?? 0) + 1)
  const variant = [...counts].reduce((most, next) => (next[1] > most[1] ? next : most))[0]
  return {
    guests: group.flatMap((cell) => cell.guests),
    variant,
    lock: group.some((cell) => cell.lock),
    task: group.some((cell) => cell.task),
  }
}
