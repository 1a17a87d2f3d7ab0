/**
 * Prevents calls from piling up on an unresponsive node. Each call blocks one of three API workers until it is
 * answered, even if the caller has given up (docs/dev/pve-behaviour.md §1.11). So a timeout frees nothing, and a retry
 * blocks the next worker.
 */
export type NodeGate = {
  /**
   * Waits until these nodes may be called. The first is the node that Steward connects to.
   *
   * @throws NodeUnresponsiveError when calls to one of them are suspended
   */
  enter(nodes: CallRoute, call: GateRequest): Promise<GatePermit>
  /**
   * When the hung call to this node started, in milliseconds of the transport's clock; null if the node may be called.
   */
  silentSince(node: string, by: CallRouteKind): number | null
  /** Whether a call to this node is taking longer than usual. */
  isLate(node: string): boolean
  /** Whether the node has responded before but not recently, so that its current state is unknown. */
  isStale(node: string): boolean
  /**
   * Allows calls again when there is other evidence that a hung call has ended. A call whose connection is still open
   * would have been answered by then, so it is only dropped if the node was restarted or disconnected
   * (`evenUnanswered`).
   */
  reopen(node: string, evenUnanswered: boolean): void
}

/** How a call reaches a node: directly, or proxied by another node. */
export type CallRouteKind = 'direct' | 'handed-on'
/** The node that Steward connects to, and the node to which that one forwards the call. */
export type CallRoute = readonly [entry: string, target: string | null]

export type GateRequest = {
  /** Whether PVE answers the call from memory, so that any delay means the node has a problem. */
  isQuick: boolean
  /** Whether another node can be called if this one is already slow. */
  hasChoice: boolean
  /** Whether to wait for a call that has timed out, because no other node answers and this one may only be slow. */
  isLastResort?: boolean
  /** Marks one of several calls that must be simultaneous. Once the first is answered, the others are sent at once. */
  together: boolean
  signal: AbortSignal | undefined
  /** When to stop waiting, as a time of `performance.now()`. A timeout signal for each call would cost far more. */
  deadline: number
}

export type GatePermit = {
  /** Records that the caller has given up while the call is still running or hung. */
  leave(hasWaited: boolean): void
  /**
   * Records the outcome. `silent`: the proxying node reported that the target accepted the call but never responded.
   * `away`: the target did not accept it.
   */
  end(how: 'answered' | 'silent' | 'away' | 'unknown'): void
}

export class NodeUnresponsiveError extends Error {
  readonly node: string
  readonly since: number
  constructor(node: string, since: number) {
    super(`${node} has not answered an earlier call; nothing more is sent there until that has ended`)
    this.node = node
    this.since = since
  }
}

/** For this long after a response, calls marked `together` are sent without waiting. */
const freshMs = 30
/** After this long without a response, a cheap probe is sent before any call that may be slow. */
const staleMs = 2_000
/** Fast calls take a few milliseconds. If one takes longer than this, further calls wait for it. */
const lateMs = 1_000
/** A call whose caller gave up early counts as hung after this time. */
const patienceMs = 8_000
/** A heavily loaded node answers within this time. */
const slowMs = 15_000
const lookAgainMs = 100

type ActiveCall = { way: CallRoute; isQuick: boolean; atMs: number; at: number; silentFromMs: number }
type Place = { flights: Set<ActiveCall>; answeredMs: number | null; heldSince: number | null }

/** @param now the transport's clock, for reporting; waiting times are measured with the process's own clock */
export function createNodeGate(now: () => number): NodeGate {
  const places = new Map<string, Place>()
  let changed = Promise.withResolvers<void>()

  function placeOf(node: string): Place {
    return places.getOrInsertComputed(node, () => ({ flights: new Set(), answeredMs: null, heldSince: null }))
  }
  function wakeWaiting() {
    const before = changed
    changed = Promise.withResolvers()
    before.resolve()
  }
  async function nextChange() {
    let timer: NodeJS.Timeout | undefined
    await Promise.race([changed.promise, new Promise((done) => (timer = setTimeout(done, lookAgainMs)))])
    clearTimeout(timer)
  }

  const isDirect = ({ way: [entry, target] }: ActiveCall) => target === null || target === entry
  const isSilent = (flight: ActiveCall) => flight.isQuick && performance.now() >= flight.silentFromMs
  const ownOf = (node: string) =>
    [...placeOf(node).flights].filter((flight) => flight.way[0] === node && isDirect(flight))
  /**
   * A call that was proxied through an unresponsive node says nothing about its target. Also, two nodes that cannot
   * reach each other may both respond to Steward.
   */
  const handedOnTo = (node: string) =>
    [...placeOf(node).flights].filter(
      ({ way: [entry, target] }) => target === node && entry !== node && !ownOf(entry).some(isSilent),
    )
  const against = (node: string, by: CallRouteKind) => [...ownOf(node), ...(by === 'handed-on' ? handedOnTo(node) : [])]

  function silentSince(node: string, by: CallRouteKind): number | null {
    const held = by === 'handed-on' ? placeOf(node).heldSince : null
    return held ?? against(node, by).find(isSilent)?.at ?? null
  }
  const isLateAt = (node: string, by: CallRouteKind) =>
    against(node, by).some(({ isQuick, atMs }) => isQuick && performance.now() - atMs >= lateMs)
  /** One call at a time: if the node hangs, several would block a worker each. */
  const isBusy = (node: string, by: CallRouteKind) => against(node, by).some(({ isQuick }) => isQuick)
  const hasJustAnswered = (node: string, by: CallRouteKind) =>
    performance.now() - (placeOf(node).answeredMs ?? -Infinity) < freshMs && !isLateAt(node, by)

  return {
    silentSince,
    isLate: (node) => isLateAt(node, 'direct'),
    isStale(node) {
      const { answeredMs } = placeOf(node)
      return answeredMs !== null && performance.now() - answeredMs >= staleMs
    },
    reopen(node, evenUnanswered) {
      const place = placeOf(node)
      place.heldSince = null
      if (evenUnanswered) for (const flight of place.flights) if (isSilent(flight)) place.flights.delete(flight)
      wakeWaiting()
    },
    async enter(way, { isQuick, hasChoice, isLastResort = false, together, signal, deadline }) {
      const [entry, target] = way
      const doors: (readonly [string, CallRouteKind])[] = [[entry, 'direct']]
      if (target !== null && target !== entry) doors.push([target, 'handed-on'])
      for (;;) {
        signal?.throwIfAborted()
        for (const [node, by] of doors) {
          const since = silentSince(node, by)
          const mayBeSlow = isLastResort && by === 'direct' && now() - (since ?? 0) < slowMs
          if (since !== null && !mayBeSlow) throw new NodeUnresponsiveError(node, since)
        }
        if (hasChoice && isLateAt(entry, 'direct')) throw new NodeUnresponsiveError(entry, now())
        if (!doors.some((door) => isBusy(...door) && !(together && hasJustAnswered(...door)))) break
        await nextChange()
        if (performance.now() >= deadline) throw new Error('the deadline has passed')
      }
      const atMs = performance.now()
      const flight: ActiveCall = { way, isQuick, atMs, at: now(), silentFromMs: Infinity }
      for (const [node] of doors) placeOf(node).flights.add(flight)
      return {
        leave(hasWaited) {
          // A caller that gave up almost at once has learned nothing about the node.
          flight.silentFromMs = hasWaited ? Math.max(performance.now(), atMs + lateMs) : atMs + patienceMs
          wakeWaiting()
        },
        end(how) {
          for (const [node] of doors) placeOf(node).flights.delete(flight)
          if (how !== 'unknown') placeOf(entry).answeredMs = performance.now()
          if (how === 'answered' && target !== null) placeOf(target).answeredMs = performance.now()
          if (how === 'silent' && isQuick && target !== null && target !== entry)
            placeOf(target).heldSince ??= flight.at
          wakeWaiting()
        },
      }
    },
  }
}
