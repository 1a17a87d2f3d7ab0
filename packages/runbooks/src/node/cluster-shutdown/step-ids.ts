/** The IDs of the steps from which a run's phase is read. */
export const stepIds = {
  hold: (vmid: number): string => `hold-${vmid}`,
  release: (vmid: number): string => `release-${vmid}`,
  shutDown: (node: string): string => `shutdown-${node}`,
  /** Waits for the first node to return. */
  off: 'off',
} as const
