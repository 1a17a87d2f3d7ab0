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
  clock,
  clusterState,
}: Pick<ReaderContext, 'api' | 'clock' | 'clusterState'>) {
  let last: { atMs: number; clusterState: Promise<Picture> } | null = null
  return async (): Promise<Picture | null> => {
    if (clusterState().nodes.size > 0) return null
    if (!last || clock.monotonic() - last.atMs > keptMs)
      last = {
        atMs: clock.monotonic(),
        clusterState: readMinimalClusterView(api(), clock).then((view) => view.clusterState()),
      }
    return last.clusterState
  }
}
