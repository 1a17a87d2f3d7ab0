/** The IDs of the steps from which a run's phase is read. */
export const stepIds = {
  shutDown: (node: string): string => `shutdown-${node}`,
  /** Waits for the first node to return. */
  off: 'off',
} as const
