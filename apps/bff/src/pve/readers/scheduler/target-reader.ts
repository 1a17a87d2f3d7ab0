import type { SectionName } from '@steward/contracts'
import { PveError } from '@steward/pve-client'
import type { Clock } from '../../../runtime/clock.ts'
import { RetrySoonError, clusterWideKey } from '../reading-store.ts'
import { pollingRounds } from '../rounds/rounds.ts'
import { backoffMs } from './backoff.ts'
import { CallPausedError } from './hang-guard.ts'
import { createIntervalPicker } from './intervals.ts'
import type { PollingRound, RoundContext, PollTarget } from './round.ts'

export type TargetReaderDeps = {
  clock: Clock
  /** A user has a page of this cluster open. */
  watched: () => boolean
  context: () => RoundContext
  clusterState: () => RoundContext['clusterState']
  onRead(round: PollingRound): void
  /** Called when more than half of a section's nodes or guests cannot be read. */
  onMostFailed(section: SectionName, error: unknown): void
}

/** `target` defaults to all targets of the round. A reading newer than `withinMs` is reused. */
export type RefreshRequest = { round: string; target?: string | undefined; withinMs: number }

export const fewGuests = 100
const manyTargets = 1000
const heldBackRetryMs = 30_000
const outOfTurnMs = 6000
/** A node is listed as online some time before its API answers. */
const quickRetries = 5

export type Turn = { round: PollingRound; target: PollTarget }
type Entry = {
  nextAtMs: number
  /** When it was last read, if its interval alone decides when it is due. */
  readAtMs: number | null
  failures: number
  /** Its call was not sent, because calls to the node were paused. */
  wasHeldBack?: boolean
  /** It has failed while a fault waits for it, and is retried ahead of the others. */
  isAwaited?: boolean
  due: string | undefined
}

export const turnsOf = (round: PollingRound, now: RoundContext): Turn[] =>
  round.targets(now).map((target) => ({ round, target }))

/** Reads single nodes, guests and storages, and knows when each is due again. */
export function createTargetReader(deps: TargetReaderDeps) {
  const { clock, context } = deps
  /** One entry for each node, guest or storage of each round. */
  const entries = new Map<string, Entry>()
  const keyOf = ({ round, target }: Turn) => `${round.id}/${target.id}`
  /** null if it was never read, or if a new reason has made it due since. */
  function entryOf(turn: Turn): Entry | null {
    const entry = entries.get(keyOf(turn))
    const { due } = turn.target
    return entry && (due === undefined || due === entry.due) ? entry : null
  }
  const everyMs = createIntervalPicker(deps.watched, deps.clusterState)
  const intervalsOf = ({ everySec, everySecOfFew }: PollingRound) =>
    everySecOfFew && deps.clusterState().guests.size <= fewGuests ? everySecOfFew : everySec
  function dueAt(turn: Turn): number {
    const entry = entryOf(turn)
    if (entry === null) return 0
    // The interval may have shortened since the last reading, because a user opened a page.
    return Math.min(entry.nextAtMs, (entry.readAtMs ?? Infinity) + everyMs(intervalsOf(turn.round)))
  }

  /** The readings in flight, by round and target. */
  const inFlight = new Map<string, Promise<void>>()
  function read(turn: Turn): Promise<void> {
    const key = keyOf(turn)
    const work = readTarget(turn).finally(() => inFlight.get(key) === work && inFlight.delete(key))
    inFlight.set(key, work)
    return work
  }

  async function readTarget(turn: Turn) {
    const { round, target } = turn
    const every = everyMs(intervalsOf(round))
    const now = context()
    // While a target is being read, only a new reason makes it due again.
    const nextAtMs = clock.monotonic() + every
    const entry: Entry = { failures: entryOf(turn)?.failures ?? 0, nextAtMs, readAtMs: null, due: target.due }
    entries.set(keyOf(turn), entry)
    /** The last response to arrive wins, even if it belongs to an earlier request. */
    const settle = (next: Partial<Entry>) => void entries.set(keyOf(turn), Object.assign(entry, next))
    try {
      await round.read(target, now)
      settle({ nextAtMs: clock.monotonic() + every, readAtMs: clock.monotonic(), failures: 0 })
      deps.onRead(round)
    } catch (error) {
      if (now.signal.aborted) return
      if (error instanceof RetrySoonError) {
        settle({ nextAtMs: clock.monotonic() + backoffMs(1), failures: 0 })
        return
      }
      entry.failures += 1
      const refused = error instanceof PveError && (error.kind === 'forbidden' || error.kind === 'unauthorized')
      entry.wasHeldBack = error instanceof CallPausedError
      // A slow call that has failed may still occupy a worker.
      entry.isAwaited = target.hasFault === true && !round.slow && !refused && entry.failures <= quickRetries
      // An urgent target is never read less often than usual: otherwise its return would be noticed late.
      // Nor is one that was held back because of another call, and so has not failed itself.
      const isSoon = round.urgent || entry.wasHeldBack || entry.isAwaited
      const backoff = (isSoon ? Math.min : Math.max)(every, backoffMs(entry.failures))
      // Trying costs no request during the pause, but thousands of guests would take the turns of other nodes.
      const again =
        entry.wasHeldBack && !now.clusterState.guests.has(target.id) ? Math.min(backoff, heldBackRetryMs) : backoff
      settle({ nextAtMs: clock.monotonic() + (refused ? round.refusedRetryMs : again) })
      // A single unreadable guest or node does not fail the whole section.
      if (round.section !== null && mostFail(round.section)) deps.onMostFailed(round.section, error)
    }
  }

  async function readNow(requests: readonly RefreshRequest[]) {
    const now = context()
    const turns = requests.flatMap(({ round: id, target, withinMs }) => {
      const all = pollingRounds.filter((round) => round.id === id).flatMap((round) => turnsOf(round, now))
      // Thousands of guests are only read in their turn.
      const named =
        target === undefined ? (all.length <= fewGuests ? all : []) : all.filter((entry) => entry.target.id === target)
      return named.map((turn) => ({ turn, withinMs }))
    })
    const lanes = Map.groupBy(turns, ({ turn }) => `${nodeOf(turn.target.id, now)} ${turn.round.slow}`)
    const all = [...lanes.values()].map(async (lane) => {
      for (const { turn, withinMs } of lane) {
        const key = keyOf(turn)
        // Wait for a request in flight and read again: its response may predate the change of interest.
        await inFlight.get(key)
        const { failures = 0, readAtMs = 0, wasHeldBack = false } = entryOf(turn) ?? {}
        // A target that fails keeps its back-off.
        const isStale = wasHeldBack || (failures === 0 && readAtMs !== null && clock.monotonic() - readAtMs >= withinMs)
        await (inFlight.get(key) ?? (isStale && !now.signal.aborted ? read(turn) : undefined))
      }
    })
    const waits = new AbortController()
    await Promise.race([Promise.all(all), clock.sleep(outOfTurnMs, AbortSignal.any([now.signal, waits.signal]))])
    waits.abort()
  }

  /** Counting all targets after each failure would block the server for minutes when thousands fail in a row. */
  const verdicts = new Map<SectionName, { isMost: boolean; failuresLeft: number }>()
  function mostFail(section: SectionName): boolean {
    const last = verdicts.get(section)
    if (last && last.failuresLeft > 0) {
      last.failuresLeft -= 1
      return last.isMost
    }
    const now = context()
    const all = pollingRounds.filter((round) => round.section === section).flatMap((round) => turnsOf(round, now))
    const isMost = all.filter((turn) => (entryOf(turn)?.failures ?? 0) > 0).length * 2 > all.length
    verdicts.set(section, { isMost, failuresLeft: all.length > manyTargets ? Math.floor(all.length / 20) : 0 })
    return isMost
  }

  return {
    read,
    readNow,
    dueAt,
    isUnread: (turn: Turn) => {
      const entry = entryOf(turn)
      return entry === null || (entry.isAwaited === true && entry.nextAtMs <= clock.monotonic())
    },
    retryFailed() {
      for (const entry of entries.values()) if (entry.failures > 0) entry.nextAtMs = 0
    },
    forget(target: string) {
      for (const { id } of pollingRounds) entries.delete(`${id}/${target}`)
    },
    clear() {
      const { guests } = context().clusterState
      for (const [key, { failures }] of entries)
        if (failures > 0 || !guests.has(key.slice(key.indexOf('/') + 1))) entries.delete(key)
    },
  }
}

/** The node that has to respond; calls about the whole cluster are sent to one node. */
export const nodeOf = (id: string, { clusterState }: RoundContext) =>
  clusterState.nodes.has(id)
    ? id
    : ((clusterState.guests.get(id) ?? clusterState.storages.get(id))?.node ?? clusterWideKey)
