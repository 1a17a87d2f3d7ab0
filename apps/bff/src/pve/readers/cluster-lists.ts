import { isDeepStrictEqual } from 'node:util'
import { PveError, type PveApi, type PveTransport } from '@steward/pve-client'
import type { PveResource } from '@steward/pve-format'
import type { ClusterState, ClusterReadings, GuestObservations } from '@steward/cluster-state'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { createConfirmedGuestStates } from './confirmed-guests.ts'
import type { createConnectionTracker } from './connection.ts'
import { createListFailures } from './list-failures.ts'
import { createLiveState } from './live-state.ts'
import { createMembershipTracker } from './membership.ts'
import { hasUnlistedGuest, outdatedLists } from './outdated-lists.ts'
import { emptyReadings, respondingNodeView, withEndpointTracking } from './responding-node.ts'
import { lastKnownGuest, type RoundResults } from './round-results.ts'
import type { RequestBudget } from './scheduler/budget.ts'
import { createDueLists } from './scheduler/due-lists.ts'
import { createIntervalPicker, isClusterHealthy } from './scheduler/intervals.ts'
import type { SectionStates } from './scheduler/section-states.ts'
import { sectionReaders, type SectionReader } from './section-readers.ts'
import { createLastBackups } from '../../backups/readers/last-backups.ts'
import { readMissingNames } from './sources/last-known-guests.ts'
import { withoutTestCopies } from './test-copies.ts'
import { createUnchangedGuestTracker } from './unchanged-guests.ts'

export type ListDeps = {
  cluster: { id: string; name: string }
  api: PveApi
  transport: PveTransport
  clock: Clock
  log: Log
  budget: RequestBudget
  /** A user has a page of this cluster open. */
  watched: () => boolean
  /**
   * Whether a page is open or the initial scan is running. Otherwise most updates wait for the next poll of the lists:
   * with thousands of guests, rebuilding the cluster state for each reading would take most of the CPU time.
   */
  awaited(): boolean
  /** Whether a client has recently requested the guests' metrics without a page being open. */
  areMetricsRequested(): boolean
  /** When a fresh cluster state is needed, even if the next reading is due much later (Unix seconds). */
  refreshAt(): number
  /** The link to a guest's web page that a user has confirmed. */
  confirmedPage?: (vmid: string) => string | null
  isOnBoard?: (vmid: string) => boolean
  observations?: Omit<GuestObservations, 'frozenAt'>
  onClusterState: () => void
  restored: { clusterState: ClusterState; readAt: number } | null
}

/** Both the resources and the status show the members. While a page is open, one of them is read this often. */
const membersEveryMs = 2500
/** While no page is open, guest metrics in the cluster state are updated only this often. */
const metricsEverySec = 42
/**
 * With thousands of guests, an update waits this many times as long as the last cluster state took to build and
 * evaluate.
 */
const restFactor = 10

/** A pending update. `of` is what it affects: the cluster state itself, or only the rule inputs. */
type News = { of: 'clusterState' | 'rules'; canWait: boolean }

type State = {
  gathered: RoundResults
  sections: SectionStates
  connection: ReturnType<typeof createConnectionTracker>
  confirmedGuests: ReturnType<typeof createConfirmedGuestStates>
  signal: AbortSignal
}

/** Polls PVE's cluster-wide lists, and builds the cluster state from them. */
export function createClusterListReader(
  deps: ListDeps,
  { gathered, sections, connection, confirmedGuests, signal }: State,
) {
  const { clock, api } = deps
  const nowSec = () => unixSeconds(clock)
  let readings = initialReadings(deps, gathered, (): ClusterState => clusterState.latest())
  const membership = createMembershipTracker(clock, sections)
  const { connected, failed, brokenService } = createListFailures(deps, sections, connection)
  /** The updates that the rounds have read since the cluster state was last built. */
  let news: News[] = []
  let restsUntilMs = 0
  const restingGuests = createUnchangedGuestTracker()
  /** When the metrics of all guests were last applied to the cluster state (Unix seconds); null: never. */
  let metricsAt: number | null = null
  let wasCorrected = false
  const clusterState = createLiveState({
    clock,
    transport: deps.transport,
    sections,
    gathered,
    main: () =>
      respondingNodeView(readings, {
        status: sections.of('status'),
        ha: sections.of('ha'),
        since: membership.since(),
        brokenService: brokenService(),
      }),
    before: deps.restored,
    onClusterState: deps.onClusterState,
  })
  const everyMs = createIntervalPicker(deps.watched, clusterState.latest)
  const dueReaders = createDueLists(deps, { sections, gathered, connection }, everyMs)
  const callPreferred = preferQuorateSide(api, clusterState)

  async function readDue() {
    const due = dueReaders()
    if (due.length > 0) {
      const { resources: before, tasks: tasksBefore } = readings
      const done = await readAll(due)
      await readAll(outdatedSince(before, readings, sections).filter((reader) => !due.includes(reader)))
      if (readings.resources !== before && deps.watched() && sections.of('status').error === null)
        sections.readBy('status', clock.monotonic() + membersEveryMs)
      if (hasUnlistedGuest(tasksBefore, readings))
        await readAll(sectionReaders.filter(({ section }) => section === 'resources'))
      // Only its tasks tell a node's orderly shutdown from its failure.
      if (membership.hasNodeLeft(readings)) await readAll(sectionReaders.filter(({ section }) => section === 'tasks'))
      if (signal.aborted) return
      membership.follow(readings)
      publish(done.some(Boolean) || news.some((update) => update.of === 'clusterState'))
      if (connection.isUp() && (await readMissingNames(api, gathered, clusterState.latest())) && !signal.aborted)
        publish(true)
    } else if (news.some(({ canWait }) => !canWait || (deps.awaited() && performance.now() >= restsUntilMs)))
      publish(news.some((update) => update.of === 'clusterState'))
  }

  /** Reads in parallel while a user is waiting, otherwise sequentially over a single connection. */
  async function readAll(due: readonly SectionReader[]): Promise<boolean[]> {
    if (deps.awaited()) return Promise.all(due.map(readSection))
    const done: boolean[] = []
    for (const reader of due) if (!signal.aborted) done.push(await readSection(reader))
    return done
  }

  function publish(isChanged: boolean) {
    const fromMs = performance.now()
    news = []
    if (!isChanged) clusterState.show()
    else if (readings.resources !== null) rebuild(readings.resources)
    restsUntilMs = fromMs + (performance.now() - fromMs) * restFactor
  }

  const mayDeferMetrics = () =>
    metricsAt !== null &&
    !deps.awaited() &&
    !deps.areMetricsRequested() &&
    deps.refreshAt() > nowSec() &&
    nowSec() - metricsAt < metricsEverySec

  function rebuild(resources: readonly PveResource[]) {
    const rows = confirmedGuests.correct(resources)
    const isCorrected = rows !== resources
    // Rebuild all guests if a row is corrected now or was last time: either way it differs from the current cluster
    // state.
    clusterState.rebuild(readings, rows, isCorrected || wasCorrected ? undefined : restingGuests.rests)
    wasCorrected = isCorrected
  }

  /**
   * Whether the members or tasks are unchanged in a healthy cluster. That avoids a rebuild, which is costly with many
   * guests.
   */
  const isSameAgain = ({ status, tasks }: Partial<ClusterReadings>) =>
    isClusterHealthy(clusterState.latest()) &&
    !clusterState.isUndecided() &&
    (status ? isDeepStrictEqual(status, readings.status) : Boolean(tasks) && isDeepStrictEqual(tasks, readings.tasks))

  /** Reads one section, and returns whether the cluster state must be rebuilt. */
  async function readSection(reader: SectionReader): Promise<boolean> {
    const state = sections.of(reader.section)
    const noting = withEndpointTracking({ ...api, call: callPreferred }, (via) => {
      state.via = via
    })
    try {
      const keepRow = reader.section === 'resources' && mayDeferMetrics() ? restingGuests.begin() : undefined
      const brought = withoutTestCopies(await reader.read({ api: noting, signal, nowSec, keepRow }), gathered)
      const isSame = state.error === null && isSameAgain(brought)
      readings = { ...readings, ...brought }
      if (brought.resources) {
        confirmedGuests.caughtUp(brought.resources)
        if (keepRow === undefined) {
          metricsAt = nowSec()
          restingGuests.takeAll(brought.resources)
        }
      }
      const doneAtMs = clock.monotonic()
      const nextAtMs = doneAtMs + everyMs(reader.everySec)
      Object.assign(state, { readAt: nowSec(), error: null, failures: 0, nextAtMs, doneAtMs })
      if (reader.section === 'resources') connected()
      return !isSame
    } catch (error) {
      if (!signal.aborted) failed(state, error, everyMs(reader.everySec))
      return false
    }
  }

  return {
    clusterState,
    readings: () => readings,
    readDue,
    noteNews(update: News) {
      if (!news.some(({ of, canWait }) => of === update.of && canWait === update.canWait)) news.push(update)
    },
    /** A reply from which no cluster state could be built must not count as a fresh reading. */
    notUnderstood() {
      const resources = sections.of('resources')
      resources.readAt = clusterState.resourcesReadAt()
      failed(resources, new AppError('pve-garbled', 'The answer could not be understood.'), 5000)
    },
  }
}

/** In a network split, query the quorate side, or any other node if that side does not respond. */
const preferQuorateSide =
  (api: PveApi, clusterState: ReturnType<typeof createLiveState>): PveApi['call'] =>
  async (name, args, options) => {
    const preferred = clusterState.preferred()
    if (preferred === null) return api.call(name, args, options)
    try {
      return await api.call(name, args, { ...options, via: preferred })
    } catch (error) {
      // Every node would refuse a forbidden call, but a dead daemon affects only this node.
      if (!(error instanceof PveError) || error.kind === 'forbidden' || error.kind === 'unauthorized') throw error
      clusterState.forgetPreferred()
      return api.call(name, args, options)
    }
  }

function initialReadings(deps: ListDeps, gathered: RoundResults, clusterState: () => ClusterState): ClusterReadings {
  const lastBackup = createLastBackups({
    gathered,
    clusterState,
    restored: deps.restored?.clusterState,
    since: (vmid) => gathered.backups.ownSince(Number(vmid)),
  })
  return {
    ...emptyReadings(gathered, deps.observations),
    extras: {
      confirmedPage: deps.confirmedPage ?? (() => null),
      isOnBoard: deps.isOnBoard,
      lastBackup,
      lastName: (vmid) => lastKnownGuest(gathered, vmid)?.name ?? null,
    },
  }
}

/** Lists that no longer fit the resources that were just read, or that came from another node than these. */
function outdatedSince(
  before: ClusterReadings['resources'],
  readings: ClusterReadings,
  sections: SectionStates,
): readonly SectionReader[] {
  const outdated = outdatedLists(before, readings.resources)
  if (sections.of('resources').via !== sections.of('status').via) outdated.push('status')
  return sectionReaders.filter(({ section }) => sections.of(section).error === null && outdated.includes(section))
}
