import type { NodeRow, QuorumStatus } from '@steward/contracts'
import type { Verdict } from './verdict.ts'

/** How long a node may be away after an orderly shutdown, allowing for a slow boot. */
export const expectedAbsenceSec = 600

type NodeReason = 'removed' | 'offline' | 'silent' | 'cut-off' | 'stopping' | 'shut-down' | 'starting'

/** PVE's "online" means all three at once, and a node whose pvestatd has stopped only lacks the last. */
export type NodeReach = {
  /** The cluster counts it: it has its vote, runs its guests and takes changes. */
  isMember: boolean
  /** Steward can send it requests, also if the cluster has lost it. */
  answers: boolean
  /** Its usage, and the states of its guests and storages in PVE's lists, are current. */
  hasFigures: boolean
}

/** A node that is not listed has none of the three. */
export function reachOf(node: Pick<NodeRow, 'state' | 'unknown'> | null | undefined): NodeReach {
  const isStalled = node?.unknown === 'statistics-stalled'
  const isMember = node?.state === 'online' || (node?.state === 'unknown' && isStalled)
  const answers = isMember || node?.state === 'cut-off'
  return { isMember, answers, hasFigures: answers && !isStalled && node?.unknown !== 'starting' }
}

/** `changing`: it is on its way through an orderly shutdown or a boot. */
export type NodeVerdict = Verdict<'works' | 'down' | 'changing' | 'unknown', NodeReason> & {
  /** null while a new node is still finding the others. */
  isMember: boolean | null
}

export type NodeFacts = Pick<NodeRow, 'state' | 'unknown' | 'ghost' | 'downSince' | 'shutdownAt'>

/** Whether a node is there, and if not, why and since when. */
export function nodeVerdict({ state, unknown, ghost, downSince, shutdownAt }: NodeFacts): NodeVerdict {
  const isMember = reachOf({ state, unknown }).isMember || (state === 'unknown' ? null : false)
  const down = (reason: NodeReason): NodeVerdict => ({ state: 'down', reason, since: downSince, isMember })
  const since = downSince ?? shutdownAt
  if (ghost) return down('removed')
  if (unknown === 'starting') return { state: 'changing', reason: 'starting', since, isMember }
  if (shutdownAt) return { state: 'changing', reason: isMember === false ? 'shut-down' : 'stopping', since, isMember }
  if (state === 'offline') return down(unknown === 'node-silent' ? 'silent' : 'offline')
  if (state === 'cut-off') return down('cut-off')
  return { state: state === 'online' ? 'works' : 'unknown', reason: null, since: null, isMember }
}

/** Whether a node that the cluster misses may still run: it answers Steward, or has not been asked again yet. */
export const mayStillRun = (node: string, quorum: Pick<QuorumStatus, 'views'> | undefined): boolean =>
  quorum?.views.some((view) => view.node === node && (view.notAsked === 'not-yet' || view.online !== null)) ?? false

/** Whether a node should be suggested for a new or moved guest. */
export const acceptsGuests = (node: NodeFacts & Pick<NodeRow, 'maintenance'>): boolean =>
  nodeVerdict(node).state === 'works' && !node.maintenance
