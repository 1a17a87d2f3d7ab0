import type { GuestRow, NodeRow } from './replies/index.ts'

/** The metrics in a row, which change with nearly every poll. */
export const guestFigures = ['cpu', 'memory', 'diskUsed', 'netIn', 'netOut', 'diskRead', 'diskWrite'] as const
export const nodeFigures = ['cpu', 'memory', 'rootUsed', 'load', 'ioWait', 'swapUsed'] as const

/** A row without its metrics. It stays the same for hours, so work that depends only on it is rarely repeated. */
export type SteadyGuest = Omit<GuestRow, (typeof guestFigures)[number]>
export type SteadyNode = Omit<NodeRow, (typeof nodeFigures)[number]>
