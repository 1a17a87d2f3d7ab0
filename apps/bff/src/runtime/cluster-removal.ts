type CleanUp = (cluster: string) => Promise<void>

/**
 * A service that keeps anything per cluster registers how to drop it, because another cluster may later get the same
 * ID. `cluster-removal.slow.test.ts` fails for a table that nobody cleans up.
 */
export type OnClusterRemoved = (cleanUp: CleanUp) => void

export function createClusterRemoval(): { onClusterRemoved: OnClusterRemoved; cleanUpCluster: CleanUp } {
  const cleanUps: CleanUp[] = []
  return {
    onClusterRemoved: (cleanUp) => void cleanUps.push(cleanUp),
    // In the order in which the services were created: sessions and runs end before the data that they write is removed.
    async cleanUpCluster(cluster) {
      for (const cleanUp of cleanUps) await cleanUp(cluster)
    },
  }
}
