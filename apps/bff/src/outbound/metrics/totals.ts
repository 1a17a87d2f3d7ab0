import type { ClusterState } from '@steward/cluster-state'

type Guests = ClusterState['memory']['guests']
type Motion = Guests extends ReadonlyMap<string, infer One> ? One : never

/** A larger difference between two start times means that the guest was restarted. */
const restartSec = 30

/**
 * The data that guests have received, sent, read and written since their start, as PVE counts it. Nodes report each
 * other's guests with some seconds of delay: if different nodes answer, a counter may seem to fall, which Prometheus
 * takes for a restart.
 */
export function createTotals(): (guests: Guests) => Guests {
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
