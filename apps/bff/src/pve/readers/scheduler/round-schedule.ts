import type { ClusterStatus } from '@steward/contracts'
import { readDueConcurrently } from '../read-concurrently.ts'
import { readingNames } from '../reading-definitions.ts'
import { pollingRounds } from '../rounds/rounds.ts'
import type { RequestBudget } from './budget.ts'
import { createDueQueue } from './due-queue.ts'
import { createScanProgress } from './progress.ts'
import {
  createTargetReader,
  fewGuests,
  nodeOf,
  turnsOf,
  type TargetReaderDeps,
  type RefreshRequest,
  type Turn,
} from './target-reader.ts'

export type { RefreshRequest }

type Deps = TargetReaderDeps & {
  budget: RequestBudget
  isConnected: () => boolean
  /** Not before the lists for the whole cluster were read: they name the nodes and guests. */
  mayScan: () => boolean
}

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
/** While no page is open, this many readings follow each other, because Steward wakes up less often. */
const quietTurns = 10

type RoundKind = 'quick' | 'slow'

export function createRoundSchedule(deps: Deps): RoundSchedule {
  const { clock, context } = deps
  const targets = createTargetReader(deps)
  const { read, dueAt } = targets

  /** The kinds of rounds whose initial scan is not over. */
  const hurried = new Set<RoundKind>(['quick', 'slow'])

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
          .find(targets.isUnread)
      : undefined

  let firstLook: RoundSchedule['firstLook'] = () => ({})

  /** Slow calls wait for the quick ones: a node that freezes in the middle then holds one call, not two. */
  const maySendAll = (kind: RoundKind) => deps.mayScan() && (kind === 'quick' || !hurried.has('quick'))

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

  function hurry() {
    targets.retryFailed()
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
    readNow: freeAfterChanges(deps.budget, targets.readNow),
    isHurried: () => hurried.size > 0,
    firstLook: () => firstLook(),
    forget: (target) => targets.forget(target),
    clear() {
      targets.clear()
      hurry()
    },
  }
}

/** A batch outdates readings for each of its guests. Counting those would stop the detection of failures. */
const freeAfterChanges =
  (budget: RequestBudget, readNow: RoundSchedule['readNow']): RoundSchedule['readNow'] =>
  (requests) => {
    const closeBudget = requests.every(({ withinMs }) => withinMs === 0) ? budget.open() : undefined
    return readNow(requests).finally(closeBudget)
  }

const ofKind = (kind: RoundKind) =>
  pollingRounds.filter((round) => !round.urgent && (round.slow ? 'slow' : 'quick') === kind)
