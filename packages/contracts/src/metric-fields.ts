import type { GuestRow, NodeRow } from './replies/index.ts'

/** The metrics in a row, which change with nearly every poll. */
export const guestMetricFields = ['cpu', 'memory', 'diskUsed', 'netIn', 'netOut', 'diskRead', 'diskWrite'] as const
export const nodeMetricFields = ['cpu', 'memory', 'rootUsed', 'load', 'ioWait', 'swapUsed'] as const

/** A row without its metrics. It stays the same for hours, so work that depends only on it is rarely repeated. */
export type GuestWithoutMetrics = Omit<GuestRow, (typeof guestMetricFields)[number]>
export type NodeWithoutMetrics = Omit<NodeRow, (typeof nodeMetricFields)[number]>
