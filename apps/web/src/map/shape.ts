import type { GuestRow, NodeRow, QuorumStatus, StorageRow } from '@steward/contracts'
import type { DistinctStorage } from '../cluster/index.ts'
import type { MapCell } from './cells.ts'

export type MapInput = {
  nodes: readonly NodeRow[]
  guests: readonly GuestRow[]
  storages: readonly StorageRow[]
  quorum: QuorumStatus
  /** Guests that a task works on. */
  busy: ReadonlySet<string>
  width: number
}

/** `named`: each guest with its name; `cells`: cells only, as large as there is room. */
export type MapDetailLevel = 'named' | 'cells'

/** Where a frame's cells lie: cell i is in column i % cols and row i / cols. */
export type CellGrid = { left: number; top: number; cols: number; stepX: number; stepY: number; size: number }

export type NodeFrame = {
  node: NodeRow
  x: number
  y: number
  width: number
  height: number
  wall: number
  grid: CellGrid
  cells: readonly MapCell[]
  /** The node's guests without templates, for its description. */
  guests: readonly GuestRow[]
  /** Whether the node may have guests that this user cannot see. */
  hidden: boolean
  votes: number
  present: boolean | null
  tanks: readonly DistinctStorage[]
}

export type MembershipSegment = { from: number; to: number; y: number; gone: boolean }

export type MapLayout = {
  detail: MapDetailLevel
  width: number
  height: number
  perCell: number
  frames: readonly NodeFrame[]
  grounds: readonly MembershipSegment[]
  shared: readonly DistinctStorage[]
  sharedTop: number
}

export type MapPosition = { frame: number; cell: number | null }

/** Finds the guest at a point by arithmetic, instead of using thousands of elements with listeners. */
export function mapPositionAt(shape: MapLayout, x: number, y: number): MapPosition | null {
  const frame = shape.frames.findIndex(
    (candidate) =>
      x >= candidate.x - 4 &&
      x < candidate.x + candidate.width + 4 &&
      y >= candidate.y - 6 &&
      y < candidate.y + candidate.height + 40,
  )
  const found = shape.frames[frame]
  if (!found) return null
  const { left, top, cols, stepX, stepY } = found.grid
  const col = Math.floor((x - left) / stepX)
  const row = Math.floor((y - top) / stepY)
  const cell = row * cols + col
  const inside = col >= 0 && col < cols && row >= 0 && cell < found.cells.length && y < found.y + found.height
  return { frame, cell: inside ? cell : null }
}

export function cellOrigin({ left, top, cols, stepX, stepY }: CellGrid, cell: number): { x: number; y: number } {
  return { x: left + (cell % cols) * stepX, y: top + Math.floor(cell / cols) * stepY }
}
