import type { GuestRow, NodeRow } from './cluster.ts'

/** Fields that change with nearly every reading. */
export const guestFigures = ['cpu', 'memory', 'diskUsed', 'netIn', 'netOut', 'diskRead', 'diskWrite'] as const
export const nodeFigures = ['cpu', 'memory', 'rootUsed', 'load', 'ioWait', 'swapUsed'] as const

/** The rest of a row stays the same for hours, so that work which needs only that is rarely done again. */
export type SteadyGuest = Omit<GuestRow, (typeof guestFigures)[number]>
export type SteadyNode = Omit<NodeRow, (typeof nodeFigures)[number]>
