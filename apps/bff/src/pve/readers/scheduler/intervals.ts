import type { ClusterState } from '@steward/cluster-state'
import { reachOf } from '@steward/verdicts'

/**
 * Seconds between two readings: `watched` while a user has a page open, `idle` otherwise. `watchedCalm` and `calm`
 * replace them while every node is online and has quorum, so that the reading would only confirm it.
 */
export type PollIntervals = { watched: number; watchedCalm?: number; idle: number; calm?: number }

/**
 * Cached, because it is evaluated for thousands of guests. Weak, because an old cluster state of that size takes
 * megabytes.
 */
const calm = new WeakMap<ClusterState, boolean>()

/** Returns a function that picks the polling interval that applies now. */
export function createIntervalPicker(
  watched: () => boolean,
  clusterState: () => ClusterState,
): (intervals: PollIntervals) => number {
  return (intervals) => {
    const [usual, whenCalm] = watched() ? [intervals.watched, intervals.watchedCalm] : [intervals.idle, intervals.calm]
    return (whenCalm !== undefined && isClusterHealthy(clusterState()) ? whenCalm : usual) * 1000
  }
}

/** Whether every node is online and has quorum. */
export function isClusterHealthy(clusterState: ClusterState): boolean {
  if (!calm.has(clusterState)) calm.set(clusterState, isWell(clusterState))
  return calm.get(clusterState) === true
}

const isWell = ({ quorum, nodes }: ClusterState) =>
  (quorum.state === 'quorate' || quorum.state === 'single-node') &&
  !quorum.statusIsStale &&
  !quorum.expectedLowered &&
  [...nodes.values()].every((node) => node.ghost || reachOf(node).isMember)
