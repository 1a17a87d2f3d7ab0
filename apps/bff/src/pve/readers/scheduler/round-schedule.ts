import type { ClusterStatus, SectionName } from '@steward/contracts'
import { PveError } from '@steward/pve-client'
import type { Clock } from '../../../runtime/clock.ts'
import { readDueConcurrently } from '../read-concurrently.ts'
import { readingNames } from '../reading-definitions.ts'
import { RetrySoonError, clusterWideKey } from '../reading-store.ts'
import { pollingRounds } from '../rounds/rounds.ts'
import { backoffMs } from './backoff.ts'
import type { RequestBudget } from './budget.ts'
import { createDueQueue } from './due-queue.ts'
import { CallPausedError } from './hang-guard.ts'
import { createIntervalPicker } from './intervals.ts'
import { createScanProgress } from './progress.ts'
import type { PollingRound, RoundContext, PollTarget } from './round.ts'

type Deps = {
  clock: Clock
  budget: RequestBudget
  /** A user has a page of this cluster open. */
  watched: () => boolean
  isConnected: () => boolean
  /** The lists for the whole cluster were read: they name the nodes and guests. */
  hasLists: () => boolean
  context: () => RoundContext
  clusterState: () => RoundContext['clusterState']
  onRead(round: PollingRound): void
  /** Called when more than half of a section's nodes or guests cannot be read. */
  onMostFailed(section: SectionName, error: unknown): void
}

/** `target` defaults to all targets of the round. A reading newer than `withinMs` is reused. */
export type RefreshRequest = { round: string; target?: string | undefined; withinMs: number }

/** Decides which node, guest or storage is read next. Each function takes one step. */
export type RoundSchedule = {
  quick: () => Promise<void>
  /** Rounds that need disks, storages or guests to answer run beside the others, which must not wait for them. */
  slow: () => Promise<void>
  /** One step for each urgent round: all its due targets are read at once. */
  urgent: readonly (() => Promise<void>)[]
  /**
   * Begins an initial scan: everything due is read as fast as PVE responds, and failed targets are retried at once.
   * Afterwards, targets are read one by one as the budget allows.
   */
  hurry: () => void
  /** Reads these targets out of turn. A user waits for it, so it resolves within seconds, while the rest goes on. */
  readNow: (requests: readonly RefreshRequest[]) => Promise<void>
  isHurried: () => boolean
  firstLook: () => Pick<ClusterStatus, 'firstLook'>
  /** Makes everything due again, except what the guests have already answered. */
  clear: () => void
  /** Makes all readings of a target due. */
  forget: (target: string) => void
}

const urgentTurnMs = 1000
const fewGuests = 100
const manyTargets = 1000
const heldBackRetryMs = 30_000
const outOfTurnMs = 6000
/** While no page is open, this many readings follow each other, because Steward wakes up less often. */
const quietTurns = 10

type RoundKind = 'quick' | 'slow'
type Turn = { round: PollingRound; target: PollTarget }
type Entry = {
  nextAtMs: number
  /** When it was last read, if its interval alone decides when it is due. */
  readAtMs: number | null
  failures: number
  /** Its call was not sent, because calls to the node were paused. */
  wasHeldBack?: boolean
  due: string | undefined
}

export function createRoundSchedule(deps: Deps): RoundSchedule {
  const { clock, context } = deps
  /** One entry for each node, guest or storage of each round. */
  const entries = new Map<string, Entry>()
  const keyOf = ({ round, target }: Turn) => `${round.id}/${target.id}`
  const turnsOf = (round: PollingRound, now: RoundContext): Turn[] =>
    round.targets(now).map((target) => ({ round, target }))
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

  /** The kinds of rounds whose initial scan is not over. */
  const hurried = new Set<RoundKind>(['quick', 'slow'])

  const ofKind = (kind: RoundKind) =>
    pollingRounds.filter((round) => !round.urgent && (round.slow ? 'slow' : 'quick') === kind)

  const takeNext = (kind: RoundKind) => async () => {
    if (!deps.isConnected()) return
    if (hurried.has(kind)) return maySendAll(kind) ? readAllDue(kind) : undefined
    if (kind === 'slow' && !hasReadEarly && hurried.size === 0) return readEarly()
    const watched = deps.watched()
    const awaited = nextAwaited(kind, watched)
    if (awaited) {
      await read(awaited)
      if (awaited.target.hasFault) context().showNow?.()
      return
    }
    for (let left = watched ? 1 : quietTurns; left > 0 && deps.budget.hasRoom(clock.monotonic(), watched); left -= 1) {
      const next = nextDue[kind]()
      if (!next) return
      await read(next)
    }
  }

  /** Only the first reading of a target: its repetitions take their turn. */
  const nextAwaited = (kind: RoundKind, watched: boolean): Turn | undefined =>
    deps.budget.hasReserve(clock.monotonic())
      ? ofKind(kind)
          .flatMap((round) => {
            if (round.explainsFaults) return turnsOf(round, context()).filter(({ target }) => target.hasFault)
            return watched && round.usesReserve ? turnsOf(round, context()) : []
          })
          .find((turn) => entryOf(turn) === null)
      : undefined

  let firstLook: RoundSchedule['firstLook'] = () => ({})

  /** Slow calls wait for the quick ones: a node that freezes in the middle then holds one call, not two. */
  const maySendAll = (kind: RoundKind) => deps.hasLists() && (kind === 'quick' || !hurried.has('quick'))

  async function readAllDue(kind: RoundKind) {
    const among = ofKind(kind).filter(({ last }) => !last)
    const closeBudget = deps.budget.open()
    const progress = createScanProgress(clock)
    firstLook = () => progress.now()
    try {
      await readDueConcurrently({
        clock,
        signal: context().signal,
        due() {
          const now = context()
          const due = among.flatMap((round) => dueOf(turnsOf(round, now)))
          progress.note(due.map(({ round: { id } }) => readingNames.find((name) => name === id) ?? 'nodes'))
          return Map.groupBy(due, ({ target }) => nodeOf(target.id, now))
        },
        async read(turn) {
          await read(turn)
          progress.done()
        },
        mayGoOn: deps.isConnected,
      })
      if (deps.isConnected()) hurried.delete(kind)
    } finally {
      firstLook = () => ({})
      closeBudget()
    }
  }

  let hasReadEarly = false

  /** Otherwise a new user would see empty columns in the list of guests for a minute. */
  async function readEarly() {
    hasReadEarly = true
    if (deps.clusterState().guests.size > fewGuests) return
    const closeBudget = deps.budget.open()
    await readDueConcurrently({
      clock,
      signal: context().signal,
      due() {
        const now = context()
        const due = pollingRounds.flatMap((round) => (round.early ? dueOf(turnsOf(round, now)) : []))
        return Map.groupBy(due, ({ target }) => nodeOf(target.id, now))
      },
      read,
      mayGoOn: deps.isConnected,
    }).finally(closeBudget)
    context().showNow?.()
  }

  const dueOf = (turns: readonly Turn[]) => turns.filter((turn) => dueAt(turn) <= clock.monotonic())

  /** Rounds are listed by importance: an earlier one that is due goes before a later one. */
  const queueOf = (kind: RoundKind) =>
    createDueQueue<Turn>({
      clock,
      watched: deps.watched,
      clusterState: deps.clusterState,
      listDue() {
        const now = context()
        return ofKind(kind)
          .filter(({ last }) => !last || hurried.size === 0)
          .flatMap((round) => dueOf(turnsOf(round, now)).toSorted((a, b) => dueAt(a) - dueAt(b)))
      },
      isDue: (turn) => dueAt(turn) <= clock.monotonic(),
      nodeOf: ({ target }) => nodeOf(target.id, context()),
    })
  const nextDue = { quick: queueOf('quick'), slow: queueOf('slow') }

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
      // An urgent target is never read less often than usual: otherwise its return would be noticed late.
      // Nor is one that was held back because of another call, and so has not failed itself.
      const backoff = (round.urgent || entry.wasHeldBack ? Math.min : Math.max)(every, backoffMs(entry.failures))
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

  function hurry() {
    for (const entry of entries.values()) if (entry.failures > 0) entry.nextAtMs = 0
    hurried.add('quick').add('slow')
  }

  return {
    quick: takeNext('quick'),
    slow: takeNext('slow'),
    // These few calls ignore the budget: Steward must always know which nodes are on, and why one has fallen silent.
    urgent: pollingRounds
      .filter(({ urgent }) => urgent)
      .map((round) => {
        /** By target and reason: a node that falls silent is asked again while the last request still hangs. */
        const pending = new Map<string, Promise<void>>()
        return async () => {
          if (!deps.isConnected()) return
          const { signal } = context()
          for (const turn of turnsOf(round, context())) {
            const question = `${turn.target.id} ${turn.target.due}`
            if (pending.has(question) || dueAt(turn) > clock.monotonic()) continue
            pending.set(
              question,
              read(turn).finally(() => pending.delete(question)),
            )
          }
          // A target that hangs for 20 s delays only itself.
          if (pending.size > 0) await Promise.race([Promise.all(pending.values()), clock.sleep(urgentTurnMs, signal)])
        }
      }),
    hurry,
    readNow,
    isHurried: () => hurried.size > 0,
    firstLook: () => firstLook(),
    forget(target) {
      for (const { id } of pollingRounds) entries.delete(`${id}/${target}`)
    },
    clear() {
      const { guests } = context().clusterState
      for (const [key, { failures }] of entries)
        if (failures > 0 || !guests.has(key.slice(key.indexOf('/') + 1))) entries.delete(key)
      hurry()
    },
  }
}

/** The node that has to respond; calls about the whole cluster are sent to one node. */
const nodeOf = (id: string, { clusterState }: RoundContext) =>
  clusterState.nodes.has(id)
    ? id
    : ((clusterState.guests.get(id) ?? clusterState.storages.get(id))?.node ?? clusterWideKey)
