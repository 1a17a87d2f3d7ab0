import type { ClusterStatus, NodeLoadSeries } from '@steward/contracts'
import { parseManagerVersion, type ClusterState, type ClusterReadings } from '@steward/cluster-state'
import { idleIntervalMs, unixSeconds } from '../../runtime/clock.ts'
import type { CatalogSources } from '../../backups/catalog/catalog.ts'
import { createClusterListReader, type ListDeps } from './cluster-lists.ts'
import { createConfirmedGuestStates } from './confirmed-guests.ts'
import { createConnectionTracker } from './connection.ts'
import { createFreshConfigReader, type FreshConfigReader } from './fresh-configs.ts'
import { createFreshMembersReader } from './fresh-members.ts'
import { noteError } from './list-failures.ts'
import { createPollingLoops } from './polling-loops.ts'
import { forgetGuestReadings } from './reading-store.ts'
import { respondingNodeOf, nodeReachability } from './responding-node.ts'
import { emptyRoundResults, type RoundResults } from './round-results.ts'
import { pollingRounds } from './rounds/rounds.ts'
import { connectionRound, lostNodeViewRound } from './rounds/view-rounds.ts'
import { createIntervalPicker } from './scheduler/intervals.ts'
import type { RoundContext } from './scheduler/round.ts'
import { createRoundSchedule, type RoundSchedule } from './scheduler/round-schedule.ts'
import { createSectionStates } from './scheduler/section-states.ts'
import { sectionReaders } from './section-readers.ts'
import { createPowerTaskWatcher } from './sources/power-tasks.ts'
import { restoreHangingStorages } from './sources/pvestatd.ts'
import type { NodeFailure } from './storages/checks.ts'
import { zfsHealthRound } from './sources/zfs.ts'
import { doubtedStorageRound, quietStorageRound } from './storages/rounds.ts'

/** Seconds between two checks for due readings. */
const roundPauseSec = { watched: 0.4, idle: 1, calm: idleIntervalMs / 1000 }
/** These rebuild the cluster state themselves, and only if they have news. */
const storageRounds = new Set([doubtedStorageRound.id, quietStorageRound.id, zfsHealthRound.id])
const hurriedPauseMs = 50
/** How often to check for a due list, or for updates that a user is waiting for. */
const pollSec = { watched: 0.5, idle: 1, calm: idleIntervalMs / 1000 }
/** The check interval during the initial scan, whose result users are waiting for. */
const initialScanPollMs = 200
/** Far longer than one turn of the reading loop takes, with all its timeouts and pauses. */
const stalledMs = 2 * 60_000

export type PollerDeps = Omit<ListDeps, 'onClusterState'> &
  CatalogSources & {
    /** Called for a new cluster state, and when only the time of reading has changed. */
    onClusterState(poller: ClusterPoller): void
    onHistory(): void
    mayScan?: (() => boolean) | undefined
    backupViewerOf: RoundContext['backupViewerOf']
    agentViewerOf?: RoundContext['agentViewerOf']
    isRuleOff?: RoundContext['isRuleOff']
    renumbered?: RoundContext['renumbered']
    installations?: RoundContext['installations']
    failureSources?: RoundContext['failureSources']
    restored: {
      clusterState: ClusterState
      readAt: number
      unreadableSince: number | null
      gathered: Pick<RoundResults, 'guestConfigs' | 'reportedAddresses'>
    } | null
  }

/** Polls one cluster with one account and keeps the cluster state up to date, however many browsers are open. */
export type ClusterPoller = {
  clusterState(): ClusterState
  readAt(): number | null
  status(): Omit<ClusterStatus, 'freeze' | 'judgement'>
  connection(): ClusterStatus['connection']
  history(): NodeLoadSeries[]
  /** When the metrics of a node last moved (Unix seconds). */
  metricsChangedAt(node: string): number | null
  gathered(): RoundResults
  readings(): ClusterReadings
  /**
   * Whether the polling loop has not completed an iteration for minutes. An unresponsive PVE does not count as a stall.
   */
  isStalled(): boolean
  start(): void
  /** Records a guest state that a call has just confirmed, and that PVE's list shows only seconds later. */
  noteGuest(guest: { vmid: number; status: string }): void
  /** The guests' configurations at this moment. */
  configsNow: FreshConfigReader['read']
  unreadConfigs: FreshConfigReader['unread']
  /** For a scrape: resolves when the cluster state shows which nodes are online now, or after a few seconds. */
  membersNow(): Promise<void>
  /** Resolves when PVE's guests and tasks have been read again, or the attempt has failed. */
  listsNow(): Promise<void>
  readNow: RoundSchedule['readNow']
  /** A call has just failed. If a storage may be the cause, it is probed at once. */
  noteFailure(failure: NodeFailure): void
  /** A run has just written to this guest. */
  noteWritten(vmid: string): void
  /** Another guest has this VMID now: everything about it is read again. */
  forgetGuest(vmid: string): void
  /** Rebuilds the cluster state at once. */
  showNow(): void
  /** Called when a page is opened: checks at once for lists that are now due. */
  attend(): void
  /** Reads soon, e.g. after the token or an address was changed. */
  wake(): void
  stop(): Promise<void>
}

/** A source of readings: either a running poller or a one-off reading. */
export type ReadingsSource = Pick<ClusterPoller, 'clusterState' | 'readings' | 'readAt' | 'gathered'> & {
  status(): Pick<ClusterStatus, 'parts'>
}

// oxlint-disable-next-line max-lines-per-function -- wires the readers to the one loop that drives them
export function createClusterPoller(deps: PollerDeps): ClusterPoller {
  const { clock, transport } = deps
  const nowSec = () => unixSeconds(clock)
  const stop = new AbortController()
  const { repeat, pause, endPauses } = createPollingLoops(deps, stop.signal)
  const gathered = emptyRoundResults({ ...deps, nowSec })
  const sections = createSectionStates([
    ...sectionReaders.map(({ section }) => section),
    ...pollingRounds.flatMap(({ section }) => section ?? []),
  ])
  const connection = createConnectionTracker(transport, nowSec, deps.restored?.unreadableSince)
  const confirmedGuests = createConfirmedGuestStates(() => clock.monotonic())
  if (deps.restored) {
    sections.of('resources').readAt = deps.restored.readAt
    gathered.storageChecks.restore(deps.restored.clusterState.storages.values())
    restoreHangingStorages(gathered, deps.restored.clusterState.storages.values(), deps.restored.readAt)
    for (const [id, config] of deps.restored.gathered.guestConfigs) gathered.guestConfigs.set(id, config)
    for (const [id, list] of deps.restored.gathered.reportedAddresses) gathered.reportedAddresses.set(id, list)
  }
  const lists = createClusterListReader(
    { ...deps, onClusterState: () => deps.onClusterState(poller) },
    { gathered, sections, connection, confirmedGuests, signal: stop.signal },
  )
  const { clusterState } = lists
  const everyMs = createIntervalPicker(deps.watched, clusterState.latest)
  const configs = createFreshConfigReader({
    api: deps.api,
    clock,
    budget: deps.budget,
    signal: stop.signal,
    clusterState: clusterState.latest,
    gathered,
  })
  const schedule = createRoundSchedule({
    clock,
    budget: deps.budget,
    watched: deps.watched,
    isConnected: connection.isUp,
    clusterState: clusterState.latest,
    mayScan: () =>
      deps.mayScan?.() !== false &&
      sectionReaders.every(
        ({ section }) => sections.of(section).readAt !== null || sections.of(section).error !== null,
      ),
    context: () => ({
      api: deps.api,
      backupViewerOf: deps.backupViewerOf,
      agentViewerOf: deps.agentViewerOf,
      isRuleOff: deps.isRuleOff,
      renumbered: deps.renumbered,
      installations: deps.installations,
      failureSources: deps.failureSources,
      signal: stop.signal,
      nowSec,
      clusterState: clusterState.latest(),
      readAt: clusterState.resourcesReadAt() ?? nowSec(),
      gathered,
      ...nodeReachability(transport),
      mainEndpoint: sections.of('status').via,
      showNow,
    }),
    onRead({ id, section }) {
      if (section !== null) Object.assign(sections.of(section), { readAt: nowSec(), error: null, failures: 0 })
      if (section === 'history') deps.onHistory()
      else if (id === lostNodeViewRound.id) showNow()
      else if (!storageRounds.has(id))
        lists.noteNews({ of: section === 'diagnosis' ? 'rules' : 'clusterState', canWait: true })
    },
    onMostFailed: (section, error) => noteError(sections.of(section), error, nowSec()),
  })
  const powerTasks = createPowerTaskWatcher({
    api: deps.api,
    clock,
    signal: stop.signal,
    clusterState: clusterState.latest,
    onState(vmid, status) {
      if (clusterState.latest().guests.get(String(vmid))?.rawState === status) return
      confirmedGuests.note(vmid, status)
      showNow()
    },
  })
  const members = createFreshMembersReader({
    clock,
    signal: stop.signal,
    readAtMs: () => (connection.isUp() ? membersShownAtMs : null),
    isUndecided: clusterState.isUndecided,
    requestReading() {
      sections.readBy('status', clock.monotonic())
      // A node that is known not to answer need not be asked again when the cluster has lost it.
      void schedule.readNow([{ round: connectionRound.id, withinMs: connectionRound.everySec.watched * 1000 }])
      pollNow()
    },
  })
  /** When the members in the cluster state were read; null if they could not be. */
  let membersShownAtMs: number | null = null
  /** Set if a refresh was requested while the lists were being read, so that the loop does not pause. */
  let isPollRequested = false
  const waitingForLists: (() => void)[] = []
  const work: Promise<void>[] = []
  let loopedAtMs = clock.monotonic()

  const afterPause = (step: () => Promise<void>) => async () => {
    const isHurried = connection.isUp() && schedule.isHurried()
    await pause(isHurried ? hurriedPauseMs : everyMs(roundPauseSec))
    await step()
  }

  function pollNow() {
    isPollRequested = true
    endPauses()
  }

  function showNow() {
    lists.noteNews({ of: 'clusterState', canWait: false })
    pollNow()
  }

  async function readDue() {
    const wasConnected = connection.isUp()
    const wasUndecided = clusterState.isUndecided()
    const previousPollMs = everyMs(pollSec)
    const tasksBefore = lists.readings().tasks
    isPollRequested = false
    const waiting = waitingForLists.splice(0)
    if (waiting.length > 0) for (const section of ['resources', 'tasks'] as const) sections.readBy(section, 0)
    await lists.readDue().finally(() => waiting.forEach((resolve) => resolve()))
    loopedAtMs = clock.monotonic()
    if (stop.signal.aborted) return
    const { tasks } = lists.readings()
    if (tasks !== null && tasks !== tasksBefore) powerTasks.follow(tasks)
    membersShownAtMs = sections.of('status').doneAtMs
    members.check()
    // Something has happened in the cluster: the other loops must not wait for the end of a long pause.
    if (everyMs(pollSec) < previousPollMs || (clusterState.isUndecided() && !wasUndecided)) endPauses()
    // After the first response, all other sections can be read at once.
    if (!wasConnected && connection.isUp()) return schedule.hurry()
    if (isPollRequested) return
    const untilRefresh = deps.refreshAt() * 1000 - clock.now()
    const recheckMs = schedule.isHurried() ? initialScanPollMs : everyMs(pollSec)
    await pause(untilRefresh > 0 ? Math.min(recheckMs, untilRefresh) : recheckMs)
  }

  const poller: ClusterPoller = {
    clusterState: clusterState.shown,
    readAt: () => sections.of('resources').readAt,
    status: () => ({
      ...schedule.firstLook(),
      id: deps.cluster.id,
      at: clock.now(),
      ...clusterOf(lists.readings(), clusterState.shown(), gathered),
      parts: sections.all().map(({ part: section, readAt, error }) => ({ part: section, readAt, error })),
      connection: connection.now(),
      ...(poller.isStalled() && { isStalled: true }),
      requestsPerMinute: deps.budget.lastMinute(clock.monotonic()),
      requestBudget: deps.budget.perMinute,
    }),
    connection: () => connection.now(),
    history: () => [...gathered.history].map(([node, history]) => ({ node, ...history })),
    metricsChangedAt: (node) => clusterState.shown().memory.nodes.get(node)?.movedAt ?? null,
    gathered: () => gathered,
    readings: lists.readings,
    isStalled: () => clock.monotonic() - loopedAtMs > stalledMs,
    start: () =>
      void work.push(
        repeat(readDue, () => lists.notUnderstood()),
        repeat(afterPause(schedule.quick)),
        repeat(afterPause(schedule.slow)),
        ...schedule.urgent.map((step) => repeat(afterPause(step))),
      ),
    noteGuest({ vmid, status }) {
      confirmedGuests.note(vmid, status)
      if (clusterState.latest().guests.get(String(vmid))?.rawState === status) return
      lists.noteNews({ of: 'clusterState', canWait: false })
      // The task shows who stopped the guest. A guest that is off without a task looks like a failure.
      sections.readBy('tasks', clock.monotonic())
    },
    configsNow: (userApi) => configs.read(userApi),
    unreadConfigs: (userApi) => configs.unread(userApi),
    membersNow: () => members.read(),
    listsNow: () =>
      new Promise((resolve) => {
        if (stop.signal.aborted || !connection.isUp()) return resolve()
        waitingForLists.push(resolve)
        pollNow()
      }),
    readNow: schedule.readNow,
    noteFailure(failure) {
      if (gathered.storageChecks.noteFailure(failure)) endPauses()
    },
    noteWritten: (vmid) => configs.noteWritten(vmid),
    forgetGuest(vmid) {
      forgetGuestReadings(gathered.inputs, vmid)
      gathered.reportedAddresses.delete(vmid)
      schedule.forget(vmid)
      lists.noteNews({ of: 'clusterState', canWait: false })
    },
    showNow,
    attend: endPauses,
    wake() {
      for (const state of sections.all()) Object.assign(state, { nextAtMs: 0, failures: 0 })
      schedule.clear()
      endPauses()
    },
    async stop() {
      stop.abort()
      for (const resolve of waitingForLists.splice(0)) resolve()
      await Promise.all([...work, powerTasks.idle()])
    },
  }
  return poller
}

function clusterOf(
  readings: ClusterReadings,
  { quorum, nodes }: ClusterState,
  { nodeDetails }: RoundResults,
): Pick<ClusterStatus, 'name' | 'singleNode' | 'quorum' | 'version'> {
  const responder = nodes.get(respondingNodeOf(readings) ?? '')
  return {
    name: readings.status?.find((row) => row.type === 'cluster')?.name ?? null,
    singleNode: quorum.state === 'single-node' ? true : quorum.state === 'unknown' ? null : false,
    quorum,
    version: responder?.version ?? parseManagerVersion([...nodeDetails.values()][0]?.pveversion),
  }
}
