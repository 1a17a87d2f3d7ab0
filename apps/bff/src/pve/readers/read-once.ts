import { setTimeout as wait } from 'node:timers/promises'
import type { SectionStatus, SectionName } from '@steward/contracts'
import { PveError, type PveApi, type PveTransport } from '@steward/pve-client'
import { assemble, emptyClusterState, type ClusterState, type Readings } from '@steward/cluster-state'
import { codeOf, messageOf } from '../../http/app-error.ts'
import { seconds, type Clock } from '../../runtime/clock.ts'
import type { Source } from './cluster-poller.ts'
import { readers, type Reader } from './definitions.ts'
import { nothingGathered, type Gathered } from './gathered.ts'
import { emptyReadings, mainAnswer, notingVia, reachable } from './main-answer.ts'
import type { ReadingName } from './reading-definitions.ts'
import { noteMissing } from './reading-store.ts'
import { rounds } from './rounds/rounds.ts'
import { versionRounds } from './rounds/version-rounds.ts'
import type { Round, RoundContext, Target } from './scheduler/round.ts'
import { ownViews } from './sources/own-views.ts'

export type ReadOnceDeps = {
  api: PveApi
  transport: PveTransport
  clock: Clock
  /** At most this many guests are read one by one; a cluster with thousands would keep its nodes busy for minutes. */
  guests: number
  /** An earlier cluster state, to see which metrics have changed since. */
  before?: ClusterState
}

/** Four at once leave one of a node's three API workers free even if all of them reach the same node. */
const atOnce = 4
const ofGuests: readonly ReadingName[] = ['guestConfigs', 'snapshots', 'agents', 'cloudInit']
/** Rounds that no rule needs. */
const unneeded = ['history', 'storageRoom', 'addresses', 'backupRuns']
const needed = rounds.filter((round) => !unneeded.includes(round.id) && !versionRounds.includes(round))

/** Its calls have their own time limits. */
const never = new AbortController().signal

type Section = SectionStatus & { via: string | null }
type State = { readings: Readings; clusterState: ClusterState; gathered: Gathered; sections: Map<SectionName, Section> }

/**
 * Reads everything that the rules may need once, with the readers of the running server.
 *
 * @throws PveError when not even the list of guests and nodes can be read.
 */
export async function readOnce(deps: ReadOnceDeps): Promise<Source> {
  const gathered = nothingGathered()
  const state: State = {
    readings: emptyReadings(gathered),
    clusterState: deps.before ?? emptyClusterState,
    gathered,
    sections: new Map(),
  }
  await Promise.all(readers.map((reader) => readSection(reader, deps, state)))
  assembleNow(deps, state)
  for (const round of needed) {
    await readRound(round, deps, state)
    // The cluster state decides which guests and nodes are read next.
    if (round.section !== 'diagnosis') assembleNow(deps, state)
  }
  // Lowered votes are reported only after a second reading, and readings are distinguished by their second.
  const status = readers.find(({ section }) => section === 'status')
  if (status && state.clusterState.memory.loweredAt !== null) {
    await wait(1000)
    await readSection(status, deps, state)
    assembleNow(deps, state)
  }
  const readAt = state.sections.get('resources')?.readAt ?? null
  return {
    picture: () => state.clusterState,
    readings: () => state.readings,
    readAt: () => readAt,
    gathered: () => gathered,
    facts: () => ({ parts: [...state.sections.values()] }),
  }
}

async function readSection(reader: Reader, { api, clock }: ReadOnceDeps, state: State) {
  const { section } = reader
  let via: string | null = null
  const noting = notingVia(api, (one) => {
    via = one
  })
  try {
    const brought = await reader.read({ api: noting, signal: never, nowSec: () => seconds(clock) })
    state.readings = { ...state.readings, ...brought }
    state.sections.set(section, { part: section, readAt: seconds(clock), error: null, via })
  } catch (error) {
    // Without this list there is nothing to check.
    if (section === 'resources' || !(error instanceof PveError)) throw error
    const told = { code: codeOf(error), message: messageOf(error), since: seconds(clock) }
    state.sections.set(section, { part: section, readAt: null, error: told, via: null })
  }
}

function assembleNow({ transport }: ReadOnceDeps, state: State) {
  const { readings, sections, gathered, clusterState } = state
  const main = mainAnswer(readings, { status: sections.get('status'), ha: sections.get('ha') })
  const known = new Set(transport.endpoints().map(({ name }) => name))
  const answers = ownViews(main, { clusterState, answers: gathered.answers, known })
  state.clusterState = assemble({ ...readings, answers }, clusterState)
}

async function readRound(round: Round, deps: ReadOnceDeps, state: State) {
  const context = (): RoundContext => ({
    api: deps.api,
    backupViewerOf: () => null,
    signal: never,
    nowSec: () => seconds(deps.clock),
    clusterState: state.clusterState,
    readAt: state.sections.get('resources')?.readAt ?? seconds(deps.clock),
    gathered: state.gathered,
    ...reachable(deps.transport),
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
  const section = state.gathered.facts[perGuest]
  const why = new Error(`only ${deps.guests} guests are read one by one`)
  for (const { id } of all.slice(few.length)) noteMissing(section, id, why)
}

async function lanes(targets: readonly Target[], work: (target: Target) => Promise<void>) {
  const queue = [...targets]
  const lane = async () => {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) await work(next)
  }
  await Promise.all(Array.from({ length: atOnce }, lane))
}
