import type { GuestService } from '@steward/verdicts/dependencies'
import type { OnlineNode, Readings, RunningGuest } from './readings.ts'

/** How the shutdown keeps HA from restarting guests and resetting nodes. */
export type HaHandling = {
  /** HA's guests are stopped and started by changing their requested state. */
  byRequest: boolean
  disarms: boolean
}

/**
 * With the policies `freeze` and `migrate`, a node's agent waits for the disarmed manager to act on its started
 * resources, and never ends (docs/dev/pve-behaviour.md §14.7). These are then stopped through HA before it is disarmed.
 */
export function haHandlingOf({ ha }: Pick<Readings, 'ha'>): HaHandling {
  const disarms = ha?.state === 'armed'
  return { disarms, byRequest: ha?.state === 'fixed' || (disarms && waitsForManager(ha.policy)) }
}

export const waitsForManager = (policy: string | null): boolean => policy !== 'conditional' && policy !== 'failover'

/** Steward's own guest and the guests that it needs until the end. Their nodes shut them down. */
export function keptGuestsOf({ running, self }: Readings): RunningGuest[] {
  const kept = new Set(
    running.filter(
      ({ vmid, serves }) => vmid === self.vmid || serves.some(({ service }) => self.needs.includes(service)),
    ),
  )
  // A set also visits what is added meanwhile, such as the NAS of a NAS.
  for (const { vmid } of kept)
    for (const guest of running)
      if (guest.serves.some(({ service, vmids }) => service === 'nas' && vmids.includes(vmid))) kept.add(guest)
  return running.filter((guest) => kept.has(guest))
}

/** In a cycle, such as a router and a DNS server that use each other, the earlier service decides. */
const servicesByWeight: readonly GuestService[] = ['nas', 'gateway', 'dns']

/**
 * The guests that Steward shuts down, in groups that go together: in reverse start order, and each provider after the
 * guests that depend on it. They start again in the opposite order.
 */
export function guestStagesOf(readings: Readings): RunningGuest[][] {
  const kept = keptGuestsOf(readings)
  const guests = readings.running.filter((guest) => !kept.includes(guest))
  const dependents = dependentsWithoutCycles(guests)
  const orders = [...new Set(guests.map(({ order }) => order ?? Infinity))].toSorted((a, b) => b - a)
  const ranks = new Map<RunningGuest, number>()
  function rankOf(guest: RunningGuest): number {
    // The gaps leave room for any chain of providers.
    const own = orders.indexOf(guest.order ?? Infinity) * guests.length
    const rank = ranks.get(guest) ?? Math.max(own, ...(dependents.get(guest) ?? []).map((other) => rankOf(other) + 1))
    ranks.set(guest, rank)
    return rank
  }
  return [...Map.groupBy(guests, rankOf)].toSorted(([a], [b]) => a - b).map(([, stage]) => stage)
}

function dependentsWithoutCycles(guests: readonly RunningGuest[]): Map<RunningGuest, RunningGuest[]> {
  const dependents = new Map<RunningGuest, RunningGuest[]>()
  const leadsTo = (from: RunningGuest, to: RunningGuest): boolean =>
    from === to || (dependents.get(from) ?? []).some((next) => leadsTo(next, to))
  for (const service of servicesByWeight)
    for (const provider of guests) {
      const vmids = new Set(provider.serves.flatMap((served) => (served.service === service ? served.vmids : [])))
      const added = guests.filter((guest) => vmids.has(guest.vmid) && !leadsTo(guest, provider))
      dependents.set(provider, [...(dependents.get(provider) ?? []), ...added])
    }
  return dependents
}

/**
 * The nodes in groups, each of which is off before the next one begins: those without a Ceph monitor, those with one,
 * and those that Steward needs. All are in one group, in the same order, where waiting would do harm.
 */
export function nodeStagesOf(readings: Readings): OnlineNode[][] {
  const { nodes, self, ha } = readings
  const kept = keptGuestsOf(readings)
  const rankOf = ({ name, route, hasMonitor }: OnlineNode): number =>
    name === self.node ? 4 : kept.some(({ node }) => node === name) ? 3 : route === 'proxied' ? 0 : hasMonitor ? 2 : 1
  const inOrder = nodes.toSorted((a, b) => rankOf(a) - rankOf(b))
  const mustHurry =
    // A watchdog resets its node a minute after quorum is lost.
    ha?.state === 'fixed' ||
    // On battery, HA may not have been disarmed in time.
    (readings.isPowerCut === true && readings.ceph === 'none') ||
    // A disk on Ceph hangs as the other nodes go.
    kept.some(({ storages }) => storages.length > 0) ||
    // The node that passes the call on may be gone.
    nodes.some(({ route }) => route === 'proxied')
  return mustHurry ? [inOrder] : [...Map.groupBy(inOrder, (node) => Math.min(rankOf(node), 3)).values()]
}
