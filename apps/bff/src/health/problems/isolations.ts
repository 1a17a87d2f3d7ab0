import type { GuestWithoutMetrics, NodeWithoutMetrics, QuorumStatus } from '@steward/contracts'
import type { InternalRuleInput, ObservedSince } from '@steward/diagnostics'
import { reachOf } from '@steward/verdicts'

type Isolations = NonNullable<ObservedSince['isolations']>
export type Isolation = NonNullable<ReturnType<Isolations['get']>>

export type IsolationFacts = {
  nodes: ReadonlyMap<string, NodeWithoutMetrics>
  guests: ReadonlyMap<string, GuestWithoutMetrics>
  quorum: Pick<QuorumStatus, 'state' | 'views'>
  armed: readonly string[]
  change: InternalRuleInput['networkChange']['value']
}

/** A change that cuts a node off does so within this time. */
const causesWithinSec = 120
/** A boot that soon after the loss of quorum cannot come from the watchdog, even if the loss was noticed late. */
const earliestBootSec = 15
/** The watchdog's minute, and slow firmware. */
const latestBootSec = 600

/** Records which nodes lost quorum under HA's watchdog, and whether they booted next. Returns `before` if nothing is new. */
export function trackIsolations(before: Isolations, facts: IsolationFacts, now: number): Isolations {
  const next = new Map<string, Isolation>()
  for (const node of facts.nodes.values()) {
    const isolation = advance(before.get(node.name), node, facts, now)
    if (isolation) next.set(node.name, isolation)
  }
  return next.size === before.size && [...next].every(([name, entry]) => before.get(name) === entry) ? before : next
}

function advance(
  last: Isolation | undefined,
  node: NodeWithoutMetrics,
  facts: IsolationFacts,
  now: number,
): Isolation | undefined {
  const { quorum, armed, change } = facts
  if (quorum.state === 'unknown' || node.unknown === 'starting') return last
  const isRunning = node.state === 'cut-off' || (quorum.state === 'lost' && reachOf(node).isMember)
  const isIsolated = isRunning || node.state === 'offline'
  if (last?.bootedAt === null) {
    if (node.shutdownAt !== null) return undefined
    const bootDelaySec = (node.startedAt ?? 0) - last.since
    if (bootDelaySec > 0) {
      // A node that nobody could reach may just as well have lost power, unless a change had cut it off.
      const isReset =
        (last.wasRunning || last.run !== null) && bootDelaySec >= earliestBootSec && bootDelaySec <= latestBootSec
      return isReset ? { ...last, bootedAt: node.startedAt } : undefined
    }
    if (!isIsolated) return now - last.since > latestBootSec || node.startedAt !== null ? undefined : last
    return isRunning && !last.wasRunning ? { ...last, wasRunning: true } : last
  }
  if (!isIsolated || node.shutdownAt !== null || !armed.includes(node.name)) return last
  const here = [...facts.guests.values()].filter((guest) => guest.node === node.name && guest.rawState === 'running')
  // After a boot without quorum nothing runs and the watchdog is off, although HA's status still has the old state.
  if (here.length === 0 && now - (node.startedAt ?? 0) < latestBootSec) return last
  const since = node.downSince ?? now
  if (since < (last?.bootedAt ?? 0)) return last
  const isCause =
    change !== null && Math.abs(since - change.at) <= causesWithinSec && (isRunning || change.node === node.name)
  const guests = here.map(({ id, name }) => name ?? id)
  return { since, wasRunning: isRunning, run: isCause ? change.run : null, guests, bootedAt: null }
}
