import type { NodeRow } from '@steward/contracts'

export type MemoryRoom = {
  used: number
  max: number
  fraction: number
  /** The same load when the largest node is gone; null for one node. More than 1 does not fit. */
  withoutLargest: number | null
  /** Nodes whose memory is not known and not counted. */
  unknown: number
} | null

/** null when no node's memory is known. */
export function memoryRoom(nodes: readonly NodeRow[]): MemoryRoom {
  const members = nodes.filter((node) => !node.ghost)
  const known = members.flatMap(({ memory, memoryMax }) =>
    memory !== null && memoryMax !== null && memoryMax > 0 ? [{ memory, memoryMax }] : [],
  )
  if (known.length === 0) return null
  const used = known.reduce((sum, node) => sum + node.memory, 0)
  const max = known.reduce((sum, node) => sum + node.memoryMax, 0)
  const left = max - Math.max(...known.map((node) => node.memoryMax))
  return {
    used,
    max,
    fraction: used / max,
    withoutLargest: left > 0 ? used / left : null,
    unknown: members.length - known.length,
  }
}
