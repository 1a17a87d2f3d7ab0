import { apiQuery, queryClient } from '../api/index.ts'

/** Prefetches all lists of a cluster while the code of the page that shows them is still loading. */
export function prefetchClusterLists(cluster: string): void {
  const about = { params: { cluster } }
  void queryClient.prefetchQuery(apiQuery('readCluster', about))
  void queryClient.prefetchQuery(apiQuery('listFindings', about))
  void queryClient.prefetchQuery(apiQuery('listNodes', about))
  void queryClient.prefetchQuery(apiQuery('listGuests', about))
  void queryClient.prefetchQuery(apiQuery('listStorages', about))
  void queryClient.prefetchQuery(apiQuery('listTasks', about))
}
