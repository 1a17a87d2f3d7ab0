/** The kinds of objects whose history Steward keeps for a year, because PVE does not. */
export const historyKinds = ['guest', 'node', 'storage'] as const
export type HistoryKind = (typeof historyKinds)[number]
