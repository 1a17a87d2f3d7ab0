import type { ClusterStatus } from '@steward/contracts'
import { type QueryClient, replaceEqualDeep } from '@tanstack/react-query'

/** Otherwise, after its clock was set back, all news of a server would be ignored for as long. */
const clockTrustMs = 60_000

/** Keeps the newest facts: a slow reply may be older than news that the stream has brought in the meantime. */
export function newestStatus(held: ClusterStatus | undefined, next: ClusterStatus): ClusterStatus {
  const isOlder = held !== undefined && next.at < held.at && held.at - next.at < clockTrustMs
  return isOlder ? held : replaceEqualDeep(held, next)
}

/** Applies to replies and to news of the stream. */
export function keepNewestStatus(client: QueryClient): void {
  client.setQueryDefaults(['readCluster'], {
    // This key only holds facts.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    structuralSharing: (held, next) => newestStatus(held as ClusterStatus | undefined, next as ClusterStatus),
  })
}
