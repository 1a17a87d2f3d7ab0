import type { NodeRow, QuorumStatus } from '@steward/contracts'
import type { Verdict } from './verdict.ts'

/** How long a node may be away after an orderly shutdown, allowing for a slow boot. */
export const expectedAbsenceSec = 600

type NodeReason = 'removed' | 'offline' | 'silent' | 'cut-off' | 'stopping' | 'shut-down' | 'starting'

/** `changing`: it is on its way through an orderly shutdown or a boot. */
export type NodeVerdict = Verdict<'works' | 'down' | 'changing' | 'unknown', NodeReason> & {
  /** Whether the cluster sees it, whatever the reason; null if that is not known. */
  isOnline: boolean | null
}

export type NodeFacts = Pick<NodeRow, 'state' | 'unknown' | 'ghost' | 'downSince' | 'shutdownAt'>

/** Whether a node is there, and if not, why and since when. */
export function nodeVerdict({ state, unknown, ghost, downSince, shutdownAt }: NodeFacts): NodeVerdict {
  const isOnline = state === 'unknown' ? null : state === 'online'
  const down = (reason: NodeReason): NodeVerdict => ({ state: 'down', reason, since: downSince, isOnline })
  const since = downSince ?? shutdownAt
  if (ghost) return down('removed')
  if (unknown === 'starting') return { state: 'changing', reason: 'starting', since, isOnline }
  if (shutdownAt) return { state: 'changing', reason: isOnline === false ? 'shut-down' : 'stopping', since, isOnline }
  if (state === 'offline') return down(unknown === 'node-silent' ? 'silent' : 'offline')
  if (state === 'cut-off') return down('cut-off')
  return { state: isOnline ? 'works' : 'unknown', reason: null, since: null, isOnline }
}

/** Whether a node that the cluster misses may still run: it answers Steward, or has not been asked again yet. */
export const mayStillRun = (node: string, quorum: Pick<QuorumStatus, 'views'> | undefined): boolean =>
  quorum?.views.some((view) => view.node === node && (view.notAsked === 'not-yet' || view.online !== null)) ?? false

/** Whether a node should be suggested for a new or moved guest. */
export const acceptsGuests = (node: NodeFacts & Pick<NodeRow, 'maintenance'>): boolean =>
  nodeVerdict(node).state === 'works' && !node.maintenance
