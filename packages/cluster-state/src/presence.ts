import type { NodeRow } from '@steward/contracts'
import type { NodeAnswer } from './quorum.ts'

/**
 * Whether the cluster sees a node, and since when (Unix seconds); 0: since the first reading. `stayedUp`: Steward could
 * reach it while the cluster had lost it, so it has not booted since; `wasOff`: Steward could not. `joining`: it is a
 * new member that no other one has seen yet.
 */
export type Presence = { online: boolean; since: number; stayedUp?: boolean; wasOff?: boolean; joining?: true }

export function followPresence(
  before: ReadonlyMap<string, Presence>,
  nodes: ReadonlyMap<string, Pick<NodeRow, 'name' | 'state' | 'unknown'>>,
  {
    now,
    selfReported,
    mute,
    off,
  }: {
    now: number
    /** Nodes that report their own state, which does not make them members. */
    selfReported: ReadonlyMap<string, unknown>
    /** Nodes that accept connections but do not answer. */
    mute: ReadonlySet<string>
    /** Nodes that do not accept connections. */
    off: ReadonlySet<string>
  },
): Map<string, Presence> {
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
 * A node's answer, or its missing answer, from before it left or returned says nothing about the present: it has to be
 * asked again.
 */
export const stillValid =
  (presence: ReadonlyMap<string, Presence>) =>
  (answer: NodeAnswer): NodeAnswer =>
    (answer.askedAt ?? answer.readAt ?? Number.MAX_SAFE_INTEGER) >= (presence.get(answer.node)?.since ?? 0)
      ? answer
      : { node: answer.node, status: null, ha: null, readAt: null, notAsked: 'not-yet' }
