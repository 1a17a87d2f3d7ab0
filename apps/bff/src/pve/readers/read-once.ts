import { setTimeout as wait } from 'node:timers/promises'
import type { SectionStatus, SectionName } from '@steward/contracts'
import { PveError, type PveApi, type PveTransport } from '@steward/pve-client'
import { buildClusterState, emptyClusterState, type ClusterState, type ClusterReadings } from '@steward/cluster-state'
import { errorCodeOf, errorMessageOf } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { ReadingsSource } from './cluster-poller.ts'
import type { ReadingName } from './reading-definitions.ts'
import { recordMissingReading } from './reading-store.ts'
import { emptyReadings, respondingNodeView, withEndpointTracking, nodeReachability } from './responding-node.ts'
import { emptyRoundResults, type RoundResults } from './round-results.ts'
import { pollingRounds } from './rounds/rounds.ts'
import { versionRounds } from './rounds/version-rounds.ts'
import type { PollingRound, RoundContext, PollTarget } from './scheduler/round.ts'
import { sectionReaders, type SectionReader } from './section-readers.ts'
import { collectNodeViews } from './sources/node-views.ts'

export type ReadOnceDeps = {
  api: PveApi
  transport: PveTransport
  clock: Clock
  /** At most this many guests are read one by one; a cluster with thousands would keep its nodes busy for minutes. */
  guests: number
  /** An earlier cluster state, to see which metrics have changed since. */
  before?: ClusterState
  /** The IDs of rounds whose readings the caller does not use. */
  skipped?: readonly string[]
}

/** Four at once leave one of a node's three API workers free even if all of them reach the same node. */
const atOnce = 4
const ofGuests: readonly ReadingName[] = ['guestConfigs', 'snapshots', 'agents', 'cloudInit']
/** Rounds that no rule needs. */
const unneeded = ['history', 'storageRoom', 'addresses']
const needed = pollingRounds.filter((round) => !unneeded.includes(round.id) && !versionRounds.includes(round))

/** Its calls have their own time limits. */
const never = new AbortController().signal

type Section = SectionStatus & { via: string | null }
type State = {
  readings: ClusterReadings
  clusterState: ClusterState
  gathered: RoundResults
  sections: Map<SectionName, Section>
}

/**
 * Reads everything that the rules may need once, with the readers of the running server.
 *
 * @throws PveError when not even the list of guests and nodes can be read.
 */
export async function readClusterOnce(deps: ReadOnceDeps): Promise<ReadingsSource> {
  const gathered = emptyRoundResults()
  const state: State = {
    readings: emptyReadings(gathered),
    clusterState: deps.before ?? emptyClusterState,
    gathered,
    sections: new Map(),
  }
  await Promise.all(sectionReaders.map((reader) => readSection(reader, deps, state)))
  assembleNow(deps, state)
  for (const round of needed.filter(({ id }) => !deps.skipped?.includes(id))) {
    await readRound(round, deps, state)
    // The cluster state decides which guests and nodes are read next.
    if (round.section !== 'diagnosis') assembleNow(deps, state)
  }
  // The verdicts of guests and storages depend on readings that are made for the rules.
  assembleNow(deps, state)
  // Lowered votes are reported only after a second reading, and readings are distinguished by their second.
  const status = sectionReaders.find(({ section }) => section === 'status')
  if (status && state.clusterState.memory.loweredAt !== null) {
    await wait(1000)
    await readSection(status, deps, state)
    assembleNow(deps, state)
  }
  const readAt = state.sections.get('resources')?.readAt ?? null
  return {
    clusterState: () => state.clusterState,
    readings: () => state.readings,
    readAt: () => readAt,
    gathered: () => gathered,
    status: () => ({ parts: [...state.sections.values()] }),
  }
}

async function readSection(reader: SectionReader, { api, clock }: ReadOnceDeps, state: State) {
  const { section } = reader
  let via: string | null = null
  const noting = withEndpointTracking(api, (node) => {
    via = node
  })
  try {
    const brought = await reader.read({ api: noting, signal: never, nowSec: () => unixSeconds(clock) })
    state.readings = { ...state.readings, ...brought }
    state.sections.set(section, { part: section, readAt: unixSeconds(clock), error: null, via })
  } catch (error) {
    // Without this list there is nothing to check.
    if (section === 'resources' || !(error instanceof PveError)) throw error
    const message = { code: errorCodeOf(error), message: errorMessageOf(error), since: unixSeconds(clock) }
    state.sections.set(section, { part: section, readAt: null, error: message, via: null })
  }
}

function assembleNow({ transport }: ReadOnceDeps, state: State) {
  const { readings, sections, gathered, clusterState } = state
  const main = respondingNodeView(readings, { status: sections.get('status'), ha: sections.get('ha') })
  const known = new Set(transport.endpoints().map(({ name }) => name))
  const answers = collectNodeViews(main, { clusterState, answers: gathered.answers, known })
  state.clusterState = buildClusterState({ ...readings, answers }, clusterState)
  gathered.backups.update(state.clusterState)
}

async function readRound(round: PollingRound, deps: ReadOnceDeps, state: State) {
  const context = (): RoundContext => ({
    api: deps.api,
    backupViewerOf: () => null,
    signal: never,
    nowSec: () => unixSeconds(deps.clock),
    clusterState: state.clusterState,
    readAt: state.sections.get('resources')?.readAt ?? unixSeconds(deps.clock),
    gathered: state.gathered,
    ...nodeReachability(deps.transport),
    mainEndpoint: state.sections.get('status')?.via ?? null,
  })
  const all = round.targets(context())
  const perGuest = ofGuests.find((name) => name === round.id)
  const few = perGuest ? all.slice(0, deps.guests) : all
  await lanes(few, async (target) => {
    // Each round notes its own failed readings; any other error is a defect.
    await round.read(target, context()).catch((error: unknown) => {
      if (error instanceof TypeError || error instanceof ReferenceError) throw error
    })
  })
  if (perGuest === undefined) return
  // If there is no guest to query, the reading set is complete and empty.
  const section = state.gathered.inputs[perGuest]
  const why = new Error(`only ${deps.guests} guests are read one by one`)
  for (const { id } of all.slice(few.length)) recordMissingReading(section, id, why)
}

async function lanes(targets: readonly PollTarget[], work: (target: PollTarget) => Promise<void>) {
  const queue = [...targets]
  const lane = async () => {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) await work(next)
  }
  await Promise.all(Array.from({ length: atOnce }, lane))
}
