import type { PveTransport } from '@steward/pve-client'
import type { PveResource } from '@steward/pve-format'
import {
  buildClusterState,
  emptyClusterState,
  type NodeClusterView,
  type ClusterState,
  type ClusterReadings,
} from '@steward/cluster-state'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { respondingNodeOf } from './responding-node.ts'
import type { RoundResults } from './round-results.ts'
import { isIncompleteConfigLock } from './rounds/config-round.ts'
import { isNodeLost } from './rounds/view-rounds.ts'
import type { SectionStates } from './scheduler/section-states.ts'
import { collectNodeViews } from './sources/node-views.ts'

/** The sections for which the two sides of a network split respond differently. */
const sidedSections = ['resources', 'status', 'ha'] as const
/** A node that is asked for its own view answers within this time, or counts as silent. */
const undecidedMs = 6000

type Deps = {
  clock: Clock
  transport: PveTransport
  sections: SectionStates
  gathered: RoundResults
  main: () => NodeClusterView
  before: { clusterState: ClusterState; readAt: number } | null
  onClusterState: () => void
}

/**
 * Builds the cluster state from the readings, and decides when it is published and which side of a network split it
 * comes from.
 */
export function createLiveState({ clock, transport, sections, gathered, main, before, onClusterState }: Deps) {
  let clusterState: ClusterState = before?.clusterState ?? emptyClusterState
  /** Until the meaning of a change is clear, the earlier cluster state is shown. */
  let shown = clusterState
  let resourcesReadAt: number | null = before?.readAt ?? null
  /** The endpoint that is asked first until all nodes are connected again; null: the one that worked last. */
  let preferred: string | null = null
  /** Since when a new state is held back, while other nodes are asked about an outage or a split (monotonic ms). */
  let undecidedSince: number | null = null

  const endpoints = () => new Set(transport.endpoints().map(({ name }) => name))

  /**
   * `resources`: the rows of PVE's list, corrected by what Steward has seen since. `rests`: whether a guest's row can
   * be reused, because only its metrics have changed.
   */
  function rebuild(
    readings: ClusterReadings,
    resources: ClusterReadings['resources'],
    rests?: (row: PveResource) => boolean,
  ) {
    gathered.storageChecks.follow(readings)
    const guestsBefore = clusterState.guests
    const answers = collectNodeViews(main(), { clusterState, answers: gathered.answers, known: endpoints() })
    clusterState = buildClusterState({ ...readings, resources, answers }, clusterState, { rests })
    if (clusterState.guests !== guestsBefore) followGuests(guestsBefore)
    resourcesReadAt = sections.of('resources').readAt
    const isTurning = chooseSide(readings)
    undecidedSince = isTurning || asksOthers() || asksLost() ? (undecidedSince ?? clock.monotonic()) : null
    show()
  }

  function followGuests(before: ClusterState['guests']) {
    for (const key of gathered.guestConfigs.keys())
      if (before.size > 0 && !before.has(key)) gathered.guestConfigs.delete(key)
    for (const key of gathered.reportedAddresses.keys())
      if (before.size > 0 && !before.has(key)) gathered.reportedAddresses.delete(key)
    for (const { id, lock, startedAt } of clusterState.guests.values()) {
      const last = before.get(id)
      const isNew = before.size > 0 && !last
      const isRestarted = last !== undefined && last.startedAt !== startedAt
      const hasApplied = isRestarted && (gathered.inputs.guestConfigs.read.get(id)?.value.pending.length ?? 0) > 0
      if (isIncompleteConfigLock(lock) || isNew || hasApplied) gathered.outdatedAt.set(id, unixSeconds(clock))
    }
  }

  /** Switches to the other side of a network split if that side has quorum; returns whether it did. */
  function chooseSide(readings: ClusterReadings): boolean {
    const own = main()
    const side = decidingSide(readings)
    // The responses of the side that is left are kept as its node's own view.
    if (side === null) gathered.answers.delete(own.node)
    else gathered.answers.set(own.node, { ...own, resources: readings.resources })
    const isTurning = side !== null && side !== preferred
    const isWhole = ![...clusterState.nodes.values()].some((node) => !node.ghost && isNodeLost(node))
    // Without quorum each side calls the other one lost, so the cluster state stays with one of them.
    const kept = clusterState.quorum.state === 'lost' && endpoints().has(own.node) ? own.node : null
    preferred = side ?? (isWhole ? null : (preferred ?? kept))
    // Re-read all side-dependent sections from the new side: a mix of both sides would be wrong for both.
    if (isTurning) for (const section of sidedSections) sections.of(section).nextAtMs = clock.monotonic()
    return isTurning
  }

  /** A node of the quorate side, if the node that was asked is cut off from it. */
  function decidingSide(readings: ClusterReadings): string | null {
    if (clusterState.quorum.state !== 'split') return null
    const own = respondingNodeOf(readings)
    const isCutOff = clusterState.quorum.views.some((view) => view.node === own && view.quorate === false)
    const known = endpoints()
    return isCutOff
      ? (clusterState.quorum.views.find((view) => view.quorate === true && known.has(view.node))?.node ?? null)
      : null
  }

  /** A node without quorum is not trusted about the others until they were asked themselves. */
  const asksOthers = () =>
    clusterState.quorum.state === 'lost' && clusterState.quorum.views.some(({ notAsked }) => notAsked === 'not-yet')

  /** A node that the cluster has just lost may be off, cut off or without a service, so it is asked first. */
  const asksLost = () =>
    clusterState.quorum.views.some(
      ({ node, notAsked, online }) =>
        // A node that has reported on the others, but not yet on itself, is online.
        (notAsked === 'not-yet' || online !== null) &&
        clusterState.nodes.get(node)?.state === 'offline' &&
        (shown.nodes.get(node)?.state ?? 'offline') !== 'offline',
    )

  const isUndecided = () => undecidedSince !== null && clock.monotonic() - undecidedSince <= undecidedMs

  function show() {
    if (isUndecided()) return
    shown = clusterState
    onClusterState()
  }

  return {
    latest: () => clusterState,
    shown: () => shown,
    /** When the shown resources were read. */
    resourcesReadAt: () => resourcesReadAt,
    isUndecided,
    rebuild,
    show,
    preferred: () => preferred,
    forgetPreferred() {
      preferred = null
    },
  }
}
