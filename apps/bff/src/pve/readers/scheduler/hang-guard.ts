import PQueue from 'p-queue'
import type { HungCall } from '../../../data/store/tables/clusters.ts'
import { AppError } from '../../../runtime/app-error.ts'

/**
 * Keeps Steward from overloading a node whose hardware hangs. A call that needs a disk, a storage or a guest to answer
 * blocks one of a node's three API workers for as long as that hangs, even after the caller has gone. Three such calls
 * take down the node's whole API, sign-in included (docs/dev/pve-behaviour.md §8.1). So only one slow call per node is sent
 * at a time, and after a hang none at all until something shows that it has ended.
 */
export type HangGuard = {
  run<T>(call: GuardedCall<T>): Promise<T>
  /** Records when the node's metrics last changed, when it started, and when it rejoined the cluster (Unix seconds). */
  observe(node: string, seen: NodeLifeSigns): void
  /** Clears a node's hangs after a user has confirmed that nothing hangs there. */
  forget(node: string): void
}

export type NodeLifeSigns = {
  metricsChangedAt: number | null
  /** `metricsChangedAt` is only the time of a poller's first reading, which is no sign of life. */
  isFirstSample?: boolean
  startedAt: number | null
  returnedAt: number | null
}

export type GuardedCall<T> = {
  node: string
  /**
   * The component that has to respond: `guest/105`, `storage` for a storage's state, `content` for its content,
   * `system` for services, packages and the journal, or `node` for its disks.
   */
  about: string
  /** The one storage that the call opens. */
  storage?: string | undefined
  slow: boolean
  /** Whether this is Steward's own polling, which takes priority over users' requests. */
  own: boolean
  send(): Promise<T>
  /** Whether the call still hangs on the node, judged by its ending; null if it was not sent. */
  hung(ending: { reply: T } | { error: unknown }): boolean | null
}

type Deps = {
  now(): number
  known: readonly HungCall[]
  save(hangs: readonly HungCall[]): void
}

const maxWaiting = 4
/**
 * Metrics come every 10 s. A gap of three rounds shows that the node's statistics hung too; metrics after it show that
 * the hang is over.
 */
const standstillSec = 30
/** A round of ten seconds may have begun before the call, and its metrics arrive up to ten seconds late. */
const storagesAskedMs = 25_000
/**
 * The back-off factor per hang. A long list may time out every time although its storage responds, and must not block
 * one worker after another.
 */
const longerEachTime = 10
/** PVE gives up waiting for a guest after some seconds, which frees the worker. */
const guestHoldsWorkerMs = 30_000
const guestRestMs = 10 * 60_000
const apiRestMs = 30_000
const longestApiRestMs = 10 * 60_000
/** Without a sign that a hanging disk or storage call has ended, it is tried once a day, then less and less often. */
const nodeRestMs = 24 * 3600_000
/** A quick call takes some milliseconds. One that takes this long shows that the node is busy. */
const lateMs = 2_000
const busyMs = 60_000
const busyRestMs = 2 * 60_000
/** A call without a response after this time is saved, in case the process dies before the call ends. */
const unansweredMs = 5_000

const isOfNode = (about: string) => about !== 'api' && !about.startsWith('guest/')
/** The statistics do not read disks, so their metrics may move while a disk hangs. */
const isAskedByStatistics = (about: string) => isOfNode(about) && about !== 'node'

const restMs = ({ about, tries, wasBusy }: HungCall) => {
  const factor = 2 ** (tries - 1)
  if (about === 'api') return Math.min(apiRestMs * factor, longestApiRestMs)
  if (wasBusy) return busyRestMs * factor
  return (isOfNode(about) ? nodeRestMs : guestRestMs) * factor
}

export function createHangGuard(deps: Deps): HangGuard {
  const hangs = new Map(deps.known.map((hang) => [keyOf(hang), hang]))
  /** Late calls: not yet a hang for this process, but treated as one after a restart. */
  const unanswered = new Set<HungCall>()
  const queues = new Map<string, PQueue>()
  /** When each node's metrics last moved. */
  const moved = new Map<string, number | null>()
  /** When a quick call to each node was last late. */
  const late = new Map<string, number>()

  const keep = () => deps.save([...hangs.values(), ...unanswered])
  /** Hangs are stored, so they use the wall clock. If that was set back, the pause starts again instead of growing. */
  function ageOf(hang: HungCall): number {
    hang.at = Math.min(hang.at, deps.now())
    return deps.now() - hang.at
  }
  const rests = (hang: HungCall | undefined) => hang !== undefined && ageOf(hang) < restMs(hang)
  const ofNode = (node: string) => [...hangs.values()].filter((hang) => hang.node === node && !hang.isOver)

  /** The hang because of which this call may not be sent. */
  function blockerOf({ node, about, slow }: Pick<GuardedCall<unknown>, 'node' | 'about' | 'slow'>): HungCall | null {
    const held = ofNode(node).filter(
      (hang) =>
        (hang.about === 'api' && rests(hang)) ||
        (slow && isOfNode(hang.about) && rests(hang)) ||
        (slow && hang.about === about && rests(hang)) ||
        (slow && hang.about !== 'api' && ageOf(hang) < guestHoldsWorkerMs),
    )
    return held[0] ?? null
  }

  function newHang({ node, about, storage }: Pick<HungCall, 'node' | 'about' | 'storage'>): HungCall {
    const before = hangs.get(keyOf({ node, about }))
    const at = deps.now()
    const wasBusy = Math.abs(at - (late.get(node) ?? -Infinity)) < busyMs
    const tries = (before?.tries ?? 0) + 1
    return {
      node,
      about,
      ...(storage !== undefined && { storage }),
      at,
      tries,
      movedAt: moved.get(node) ?? null,
      wasBusy,
    }
  }

  function noteLate(node: string) {
    late.set(node, deps.now())
    for (const hang of ofNode(node)) if (deps.now() - hang.at < busyMs) hang.wasBusy = true
  }

  function drop(hang: { node: string; about: string }) {
    if (hangs.delete(keyOf(hang))) keep()
  }

  async function attempt<T>(call: GuardedCall<T>): Promise<T> {
    const hang = blockerOf(call)
    if (hang) throw new CallPausedError(hang)
    // A quick call that hangs is the node's API itself.
    const place = call.slow ? call : { node: call.node, about: 'api' }
    const held = newHang(place)
    const timer = call.slow ? setTimeout(() => (unanswered.add(held), keep()), unansweredMs) : null
    const settle = (hung: boolean | null) => {
      if (timer) clearTimeout(timer)
      if (hung === null) {
        if (unanswered.delete(held)) keep()
        return
      }
      if (!call.slow && (hung || deps.now() - held.at >= lateMs)) noteLate(call.node)
      const wasUnanswered = unanswered.delete(held)
      if (hung) hangs.set(keyOf(place), newHang(place))
      if (hung || hangs.delete(keyOf(place)) || wasUnanswered) keep()
    }
    try {
      const reply = await call.send()
      settle(call.hung({ reply }))
      return reply
    } catch (error) {
      settle(call.hung({ error }))
      throw error
    }
  }

  return {
    async run(call) {
      if (!call.slow) return attempt(call)
      const hang = blockerOf(call)
      if (hang) throw new CallPausedError(hang)
      const queue = queues.getOrInsertComputed(call.node, () => new PQueue({ concurrency: 1 }))
      if (!call.own && queue.sizeBy({ priority: 0 }) >= maxWaiting)
        throw new AppError('too-many-requests', `Several slow calls to ${call.node} are already waiting.`, {
          reason: { key: 'node-slow', params: { node: call.node } },
        })
      // A call that waited behind one that hung is judged again in its turn.
      return queue.add(() => attempt(call), { priority: call.own ? 1 : 0 })
    },
    observe(node, { metricsChangedAt, isFirstSample, startedAt, returnedAt }) {
      moved.set(node, metricsChangedAt)
      const hasMoved = metricsChangedAt !== null && !isFirstSample
      for (const hang of ofNode(node)) {
        const stoodStill = hasMoved && hang.movedAt !== null && metricsChangedAt - hang.movedAt >= standstillSec
        const movedSince = hasMoved && metricsChangedAt * 1000 > hang.at
        const bootedSince = startedAt !== null && startedAt * 1000 > hang.at
        // A call that did not return during a network outage was stuck in transit, not on the node.
        const cutSince = returnedAt !== null && returnedAt * 1000 > hang.at
        // pvestatd queries all storages between two metric updates, so wait until a whole round has passed since the
        // hang.
        const askedMs = storagesAskedMs * longerEachTime ** (hang.tries - 1)
        const answersAgain = isAskedByStatistics(hang.about) && hasMoved && metricsChangedAt * 1000 > hang.at + askedMs
        if (bootedSince || cutSince || (isOfNode(hang.about) && stoodStill && movedSince)) drop(hang)
        else if (answersAgain) {
          hang.isOver = true
          keep()
        } else hang.movedAt = metricsChangedAt
      }
    },
    forget(node) {
      for (const hang of hangs.values()) if (hang.node === node) drop(hang)
    },
  }
}

const keyOf = ({ node, about }: { node: string; about: string }) => `${node} ${about}`

/** A call that was not sent because an earlier one may still hang on the node. */
export class CallPausedError extends AppError {
  /** The storage that the earlier call waits for. None if the node was late with everything then. */
  readonly storage: string | undefined

  constructor({ node, about, storage, wasBusy }: HungCall) {
    super(
      'pve-resting',
      `A call to ${about === 'api' || isOfNode(about) ? node : `${about.replace('/', ' ')} on ${node}`} has not returned. Steward does not repeat it while it may still hang there.`,
      { node },
    )
    this.storage = wasBusy ? undefined : storage
  }
}
