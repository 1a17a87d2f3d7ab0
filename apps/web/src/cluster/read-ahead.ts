import { q, queryClient } from '../api/index.ts'

/** Prefetches all lists of a cluster while the code of the page that shows them is still loading. */
export function readAhead(cluster: string): void {
  const about = { params: { cluster } }
  void queryClient.prefetchQuery(q('readCluster', about))
  void queryClient.prefetchQuery(q('listFindings', about))
  void queryClient.prefetchQuery(q('listNodes', about))
  void queryClient.prefetchQuery(q('listGuests', about))
  void queryClient.prefetchQuery(q('listStorages', about))
  void queryClient.prefetchQuery(q('listTasks', about))
}
