import { readMinimalClusterView } from '../plan/minimal-cluster-view.ts'
import type { ReaderContext } from './reader-context.ts'

type Picture = ReturnType<ReaderContext['clusterState']>

const keptMs = 5_000

/**
 * The cluster as the user's own ticket shows it, while Steward has read none of its nodes: right after its start, or
 * because PVE refuses its token. null at all other times. Without it, a plan would say that the nodes do not exist.
 */
export function readStateBeforeFirstPoll({
  api,
  translateErrors,
  clock,
  clusterState,
}: Pick<ReaderContext, 'api' | 'translateErrors' | 'clock' | 'clusterState'>) {
  let last: { atMs: number; clusterState: Promise<Picture> } | null = null
  return async (): Promise<Picture | null> => {
    if (clusterState().nodes.size > 0) return null
    if (!last || clock.monotonic() - last.atMs > keptMs)
      last = {
        atMs: clock.monotonic(),
        clusterState: translateErrors(async () => (await readMinimalClusterView(api(), clock)).clusterState()),
      }
    return last.clusterState
  }
}
