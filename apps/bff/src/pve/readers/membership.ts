import type { ClusterReadings } from '@steward/cluster-state'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { SectionStates } from './scheduler/section-states.ts'

/** Follows which nodes are online, and makes the lists due that depend on it. */
export function createMembershipTracker(clock: Clock, sections: SectionStates) {
  /** The nodes that are online, and since when (Unix seconds). */
  let membership = { online: '', since: 0 }

  const hasNodeLeft = (readings: ClusterReadings) =>
    sections.of('tasks').error === null &&
    (readings.status ?? []).some(
      ({ type, name, online }) => type === 'node' && !online && membership.online.split(',').includes(name),
    )

  /**
   * After a node has left or returned, earlier reports of the HA manager no longer show the quorum, so it is asked at
   * once.
   */
  function follow(readings: ClusterReadings) {
    const rows = readings.status?.filter((row) => row.type === 'node' && row.online) ?? []
    const online = rows
      .map(({ name }) => name)
      .toSorted()
      .join()
    if (online === membership.online) return
    // The membership may have changed because corosync.conf was edited.
    if (membership.online !== '') sections.readBy('configNodes', clock.monotonic())
    membership = { online, since: unixSeconds(clock) }
    sections.readBy('ha', clock.monotonic())
  }

  return { hasNodeLeft, follow, since: () => membership.since }
}
