import type { ClusterStatus } from '@steward/contracts'
import { type QueryClient, replaceEqualDeep } from '@tanstack/react-query'

/** A status that is older by more than this means that the server's clock was set back, and is accepted anyway. */
const clockTrustMs = 60_000

/** Picks the newer cluster status: a slow reply may be older than an update that the stream has delivered meanwhile. */
export function newestStatus(held: ClusterStatus | undefined, next: ClusterStatus): ClusterStatus {
  const isOlder = held !== undefined && next.at < held.at && held.at - next.at < clockTrustMs
  return isOlder ? held : replaceEqualDeep(held, next)
}

/** Makes the query cache keep the newest cluster status, whether it comes from a reply or from the stream. */
export function keepNewestStatus(client: QueryClient): void {
  client.setQueryDefaults(['readCluster'], {
    // Safe cast: this query key only holds a cluster status.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    structuralSharing: (held, next) => newestStatus(held as ClusterStatus | undefined, next as ClusterStatus),
  })
}
