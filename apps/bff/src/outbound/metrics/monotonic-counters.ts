import type { ClusterState } from '@steward/cluster-state'

type Guests = ClusterState['memory']['guests']
type Motion = Guests extends ReadonlyMap<string, infer One> ? One : never

/** A larger difference between two start times means that the guest was restarted. */
const restartSec = 30

/**
 * Keeps the guests' network and disk counters from decreasing. Nodes report each other's guests some seconds late, so a
 * counter may seem to fall when another node responds, which Prometheus would treat as a restart.
 */
export function createMonotonicCounters(): (guests: Guests) => Guests {
  let known: Guests = new Map()
  return (guests) => {
    known = new Map([...guests].map(([id, now]) => [id, onward(known.get(id), now)]))
    return known
  }
}

function onward(before: Motion | undefined, now: Motion): Motion {
  if (!before || now.startedAt - before.startedAt > restartSec) return now
  const [was, is] = [before.counters, now.counters]
  return {
    ...now,
    startedAt: before.startedAt,
    counters: {
      netIn: Math.max(was.netIn, is.netIn),
      netOut: Math.max(was.netOut, is.netOut),
      diskRead: Math.max(was.diskRead, is.diskRead),
      diskWrite: Math.max(was.diskWrite, is.diskWrite),
    },
  }
}
