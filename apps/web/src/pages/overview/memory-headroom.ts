import type { NodeRow } from '@steward/contracts'

export type MemoryHeadroom = {
  used: number
  max: number
  fraction: number
  /** The memory usage if the largest node failed; null for a single node. Above 1, the guests would not fit. */
  withoutLargest: number | null
  /** Nodes whose memory is not known and not counted. */
  unknown: number
} | null

/** The cluster's memory usage and headroom; null if no node's memory is known. */
export function memoryHeadroomOf(nodes: readonly NodeRow[]): MemoryHeadroom {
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
