import { isDeepStrictEqual } from 'node:util'
import type { SectionName } from '@steward/contracts'
import { PveError, type PveApi, type PveTransport } from '@steward/pve-client'
import type { PveResource } from '@steward/pve-format'
import type { ClusterState, ClusterReadings, GuestObservations } from '@steward/cluster-state'
import { AppError, errorCodeOf, errorMessageOf } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { createConfirmedGuestStates } from './confirmed-guests.ts'
import type { createConnectionTracker } from './connection.ts'
import { createLiveState } from './live-state.ts'
import { hasUnlistedGuest, outdatedLists } from './outdated-lists.ts'
import { emptyReadings, respondingNodeView, withEndpointTracking } from './responding-node.ts'
import { lastKnownGuest, type RoundResults } from './round-results.ts'
import { nodeLossDetectionSec, brokenServiceOf } from './rounds/view-rounds.ts'
import { backoffMs, forbiddenRetryMs, refusedTokenRetryMs } from './scheduler/backoff.ts'
import type { RequestBudget } from './scheduler/budget.ts'
import { createIntervalPicker, isClusterHealthy } from './scheduler/intervals.ts'
import type { SectionState, SectionStates } from './scheduler/section-states.ts'
import { sectionReaders, type SectionReader } from './section-readers.ts'
import { createLastBackups } from './sources/last-backups.ts'
import { readMissingNames } from './sources/last-known-guests.ts'
import { withoutTestCopies } from './test-copies.ts'
import { createUnchangedGuestTracker } from './unchanged-guests.ts'

/** These sections change within seconds. */
const volatile = new Set<SectionName>(['resources', 'status', 'tasks'])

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

/** A list that is due within this time is read now, because the next check would come too late. */
const earlyMs = { awaited: 250, idle: 1000 }
/** Both the resources and the status show the members. While a page is open, one of them is read this often. */
const membersEveryMs = 2500
/** While no page is open, a list that is due this soon is read together with another one. */
const togetherMs = 4000
/** A list that is due before the next reading of the resources joins this one. Each separate reading costs a rebuild. */
const withResourcesMs = 10_000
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
  const lastBackup = createLastBackups({
    gathered,
    clusterState: (): ClusterState => clusterState.latest(),
    restored: deps.restored?.clusterState,
    since: (vmid) => gathered.backups.ownSince(Number(vmid)),
  })
  let readings: ClusterReadings = {
    ...emptyReadings(gathered, deps.observations),
    extras: {
      confirmedPage: deps.confirmedPage ?? (() => null),
      isOnBoard: deps.isOnBoard,
      lastBackup,
      lastName: (vmid) => lastKnownGuest(gathered, vmid)?.name ?? null,
    },
  }
  /** The nodes that are online, and since when (Unix seconds). */
  let membership = { online: '', since: 0 }
  /** Why the node that was asked could not report on the cluster, if it gave a reason. */
  let brokenService: ReturnType<typeof brokenServiceOf> = null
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
        since: membership.since,
        brokenService,
      }),
    before: deps.restored,
    onClusterState: deps.onClusterState,
  })
  const everyMs = createIntervalPicker(deps.watched, clusterState.latest)

  async function readDue() {
    const due = dueReaders()
    if (due.length > 0) {
      const { resources: before, tasks: tasksBefore } = readings
      const done = await readAll(due)
      await readAll(outdatedSince(before).filter((reader) => !due.includes(reader)))
      if (readings.resources !== before) takeTurnsWithResources()
      if (hasUnlistedGuest(tasksBefore, readings))
        await readAll(sectionReaders.filter(({ section }) => section === 'resources'))
      // Only its tasks tell a node's orderly shutdown from its failure.
      if (hasNodeLeft()) await readAll(sectionReaders.filter(({ section }) => section === 'tasks'))
      if (signal.aborted) return
      followMembership()
      publish(done.some(Boolean) || news.some((update) => update.of === 'clusterState'))
      if (connection.isUp() && (await readMissingNames(api, gathered, clusterState.latest())) && !signal.aborted)
        publish(true)
    } else if (news.some(({ canWait }) => !canWait || (deps.awaited() && performance.now() >= restsUntilMs)))
      publish(news.some((update) => update.of === 'clusterState'))
  }

  const hasNodeLeft = () =>
    sections.of('tasks').error === null &&
    (readings.status ?? []).some(
      ({ type, name, online }) => type === 'node' && !online && membership.online.split(',').includes(name),
    )

  function takeTurnsWithResources() {
    const status = sections.of('status')
    if (deps.watched() && status.error === null) sections.readBy('status', clock.monotonic() + membersEveryMs)
  }

  /** Lists that no longer fit the resources that were just read, or that came from another node than these. */
  function outdatedSince(before: typeof readings.resources): readonly SectionReader[] {
    const outdated = outdatedLists(before, readings.resources)
    if (sections.of('resources').via !== sections.of('status').via) outdated.push('status')
    return sectionReaders.filter(({ section }) => sections.of(section).error === null && outdated.includes(section))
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
   * After a node has left or returned, earlier reports of the HA manager no longer show the quorum, so it is asked at
   * once.
   */
  function followMembership() {
    const rows = readings.status?.filter((row) => row.type === 'node' && row.online) ?? []
    const online = rows
      .map(({ name }) => name)
      .toSorted()
      .join()
    if (online === membership.online) return
    // The membership may have changed because corosync.conf was edited.
    if (membership.online !== '') sections.readBy('configNodes', clock.monotonic())
    membership = { online, since: nowSec() }
    sections.readBy('ha', clock.monotonic())
  }

  /** While PVE does not respond, only the resources are tried: one request instead of six. */
  function dueReaders(): readonly SectionReader[] {
    const isDueIn = (ms: number) => (reader: SectionReader) => {
      const { nextAtMs, doneAtMs } = sections.of(reader.section)
      // The interval may have shortened since the last reading, because a user opened a page or a node left.
      return Math.min(nextAtMs, (doneAtMs ?? Infinity) + everyMs(reader.everySec)) <= clock.monotonic() + ms
    }
    const isDue = isDueIn(deps.awaited() ? earlyMs.awaited : earlyMs.idle)
    if (!connection.isUp()) return sectionReaders.filter((reader) => reader.section === 'resources' && isDue(reader))
    const isNeeded = (reader: SectionReader) =>
      isDue(reader) || needsRefresh(reader.section) || (reader.section === 'status' && awaitsLoss())
    if (deps.awaited() || !sectionReaders.some(isNeeded)) return sectionReaders.filter(isNeeded)
    const areResourcesDue = sectionReaders.some((reader) => reader.section === 'resources' && isDue(reader))
    return sectionReaders.filter((reader) => {
      const joinsResources = areResourcesDue && sections.of(reader.section).error === null
      return isNeeded(reader) || isDueIn(joinsResources ? withResourcesMs : togetherMs)(reader)
    })
  }

  /** Whether a section must be refreshed because a problem is about to be confirmed. */
  function needsRefresh(section: SectionName): boolean {
    const { readAt, error } = sections.of(section)
    const refreshAt = deps.refreshAt()
    return volatile.has(section) && error === null && refreshAt <= nowSec() && (readAt ?? 0) < refreshAt
  }

  /** A node has just stopped accepting connections: whether the cluster has lost it too is read each second. */
  const awaitsLoss = () =>
    sections.of('status').error === null &&
    clock.monotonic() - (sections.of('status').doneAtMs ?? 0) >= 1000 - earlyMs.awaited &&
    [...gathered.unreached.values(), ...gathered.hung.values()].some((at) => nowSec() - at <= nodeLossDetectionSec)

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

  /** In a network split, query the quorate side, or any other node if that side does not respond. */
  const callPreferred: PveApi['call'] = async (name, args, options) => {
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

  function connected() {
    if (connection.isUp()) return
    deps.log.info({ cluster: deps.cluster.id }, 'the cluster is responding')
    connection.up()
    // All other sections may be long overdue, so they are read now.
    for (const { part: section, error, failures } of sections.all())
      if (error === null || failures > 0) sections.readBy(section, clock.monotonic())
  }

  function failed(state: SectionState, error: unknown, leastMs: number) {
    const kind = error instanceof PveError ? error.kind : null
    state.failures += 1
    state.doneAtMs = null
    const waitMs =
      kind === 'forbidden' || kind === 'not-in-this-version'
        ? forbiddenRetryMs
        : kind === 'unauthorized'
          ? refusedTokenRetryMs(state.failures)
          : backoffMs(state.failures)
    state.nextAtMs = clock.monotonic() + Math.max(waitMs, leastMs)
    noteError(state, error, nowSec())
    if (state.failures === 1)
      deps.log.warn(
        { cluster: deps.cluster.id, part: state.part, kind, reason: errorMessageOf(error) },
        'a section of the cluster state could not be read',
      )
    if (state.part === 'status') brokenService = brokenServiceOf(error)
    if (state.part === 'resources') connection.down(error, clock.now() + state.nextAtMs - clock.monotonic())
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

export function noteError(state: SectionState, error: unknown, nowSec: number) {
  state.error = { code: errorCodeOf(error), message: errorMessageOf(error), since: state.error?.since ?? nowSec }
}
