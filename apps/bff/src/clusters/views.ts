import type { ClusterStatus, Incident, LiveMessage } from '@steward/contracts'
import type { Clock } from '../runtime/clock.ts'
import { withoutPastSecrets, type AccessFilter } from '../pve/permissions/visibility.ts'
import type { Diagnosis } from '../health/problems/diagnosis.ts'
import type { EventStreamHub } from './live/hub.ts'
import { createFilteredCollections, type CollectionSource, type FilteredCollections } from './live/views.ts'
import type { ClusterPoller } from '../pve/readers/cluster-poller.ts'
import type { GuestOrigin } from './guest-identities.ts'

/** Views that have not been used for this long are dropped. */
const viewLifeMs = 10 * 60_000

/** A cluster as users with the same access see it: the source of their lists and live stream. */
export type ClusterView = {
  poller: ClusterPoller
  view: FilteredCollections
  group: string
  diagnosis: Diagnosis
  /** Newest first. Empty unless this view shows everything, because an incident names all that it affects. */
  incidents(): Incident[]
  status(): ClusterStatus
  /**
   * Where the current guest's stored data begins. While the guest may be a new one, no stored data counts as its own.
   */
  originOf: (vmid: string) => GuestOrigin
  /** Re-evaluates and publishes the findings after a change to a note or an ignored problem. */
  refresh(): void
}

type Deps = {
  clock: Clock
  hub: EventStreamHub
  shownOf: (poller: ClusterPoller) => CollectionSource
  statusOf: (poller: ClusterPoller) => ClusterStatus
  diagnosisOf: (poller: ClusterPoller) => Diagnosis
  incidentsOf: (poller: ClusterPoller) => readonly Incident[]
  refresh: (poller: ClusterPoller) => void
  originOf: (poller: ClusterPoller, access: AccessFilter, vmid: string) => GuestOrigin
}

/** Users with the same access share a view, whose messages are made only once. */
export function createClusterViews({
  clock,
  hub,
  shownOf,
  statusOf,
  diagnosisOf,
  incidentsOf,
  refresh,
  originOf,
}: Deps) {
  /** `isBehind`: the cluster state changed while no page was open, so the view catches up at the next request. */
  const views = new Map<
    string,
    { view: FilteredCollections; poller: ClusterPoller; lastStatus: string; isBehind: boolean }
  >()
  return {
    of(poller: ClusterPoller, prefix: string, access: AccessFilter): ClusterView {
      const group = `${prefix}${access.key}`
      const held = views.get(group)
      const view =
        held && held.poller === poller
          ? held.view
          : createFilteredCollections(access, shownOf(poller), poller.readAt(), clock.now())
      view.usedAt = clock.monotonic()
      if (held?.view !== view) views.set(group, { view, poller, lastStatus: '', isBehind: false })
      else if (held.isBehind) {
        held.isBehind = false
        view.update(shownOf(poller), poller.readAt())
      }
      return {
        poller,
        view,
        group,
        diagnosis: diagnosisOf(poller),
        incidents: () =>
          (access.seesAll ? incidentsOf(poller) : [])
            .map((incident) => ({ ...incident, problems: withoutPastSecrets(access, incident.problems) }))
            .toReversed(),
        status: () => access.cluster(statusOf(poller)),
        originOf: (vmid) => originOf(poller, access, vmid),
        refresh: () => refresh(poller),
      }
    },
    /** When a user or a program last asked for the data of this poller (milliseconds). */
    askedAt: (poller: ClusterPoller): number =>
      Math.max(0, ...[...views.values()].flatMap((held) => (held.poller === poller ? [held.view.usedAt] : []))),
    /** Sends each group its changes, or at least the new time. */
    update(poller: ClusterPoller) {
      const readAt = poller.readAt()
      for (const [group, held] of views) {
        if (held.poller !== poller) continue
        held.isBehind = hub.watching(group) === 0
        if (held.isBehind) continue
        for (const patch of held.view.update(shownOf(poller), readAt)) hub.publish(group, { type: 'patch', ...patch })
        const clusterStatus = held.view.access.cluster(statusOf(poller))
        const text = stableStatusJson(clusterStatus)
        if (text !== held.lastStatus) {
          held.lastStatus = text
          hub.publish(group, { type: 'cluster', cluster: clusterStatus })
        }
        if (readAt !== null) hub.publish(group, { type: 'read', readAt })
      }
    },
    publish(prefix: string, message: LiveMessage) {
      for (const group of views.keys()) if (group.startsWith(prefix)) hub.publish(group, message)
    },
    prune() {
      for (const [group, { view }] of views)
        if (clock.monotonic() - view.usedAt > viewLifeMs && hub.watching(group) === 0) views.delete(group)
    },
    close() {
      for (const group of views.keys()) hub.closeGroup(group)
      views.clear()
    },
  }
}

/** The status fields whose change needs its own message: all but the read times, which are sent as `read`. */
const stableStatusJson = (clusterStatus: ClusterStatus) =>
  JSON.stringify({
    ...clusterStatus,
    at: null,
    requestsPerMinute: Math.round(clusterStatus.requestsPerMinute / 10),
    quorum: { ...clusterStatus.quorum, views: clusterStatus.quorum.views.map((view) => ({ ...view, readAt: null })) },
    parts: clusterStatus.parts.map(({ part, error }) => ({ part, error })),
  })
