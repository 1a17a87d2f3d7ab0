import type { NodeRow } from '@steward/contracts'
import type { NodeClusterView } from './quorum.ts'

/**
 * Whether the cluster sees a node, and since when (Unix seconds; 0 means since the first poll). `stayedUp`: Steward
 * could reach the node while the cluster could not, so it has not rebooted. `wasOff`: Steward could not reach it
 * either. `joining`: the node is a new member that no other has seen yet.
 */
export type NodePresence = { online: boolean; since: number; stayedUp?: boolean; wasOff?: boolean; joining?: true }

export function updateNodePresence(
  before: ReadonlyMap<string, NodePresence>,
  nodes: ReadonlyMap<string, Pick<NodeRow, 'name' | 'state' | 'unknown'>>,
  {
    now,
    selfReported,
    mute,
    off,
  }: {
    now: number
    /** Nodes that report their own state, which does not mean that the cluster sees them. */
    selfReported: ReadonlyMap<string, unknown>
    /** Nodes that accept connections but do not answer. */
    mute: ReadonlySet<string>
    /** Nodes that do not accept connections. */
    off: ReadonlySet<string>
  },
): Map<string, NodePresence> {
  return new Map(
    [...nodes.values()].map(({ name, state, unknown }) => {
      const held = before.get(name)
      const ownWord = selfReported.has(name)
      const joining = state === 'unknown' && unknown === 'starting'
      const online = ownWord && held ? held.online : state !== 'offline' && state !== 'cut-off' && !joining
      // A node that was not in the previous reading has joined.
      if (!held) return [name, { online, since: before.size === 0 ? 0 : now, ...(joining && { joining }) }]
      const isSame = held.online === online
      const wasOff = !online && (off.has(name) || (isSame && (held.wasOff ?? false)))
      // A node that is online again may be silent because it has just booted: only silence while it was lost counts.
      const hasStayed = (!online && mute.has(name)) || ((isSame || online) && (held.stayedUp ?? false))
      const stayedUp = ownWord || (hasStayed && !wasOff)
      if (isSame && (held.stayedUp ?? false) === stayedUp && (held.wasOff ?? false) === wasOff) return [name, held]
      return [name, { online, since: isSame ? held.since : now, stayedUp, wasOff }]
    }),
  )
}

/**
 * Discards a node's response, or its lack of one, from before the node left or returned. The node must be polled again.
 */
export const dropStaleNodeView =
  (presence: ReadonlyMap<string, NodePresence>) =>
  (answer: NodeClusterView): NodeClusterView =>
    (answer.askedAt ?? answer.readAt ?? Number.MAX_SAFE_INTEGER) >= (presence.get(answer.node)?.since ?? 0)
      ? answer
      : { node: answer.node, status: null, ha: null, readAt: null, notAsked: 'not-yet' }
