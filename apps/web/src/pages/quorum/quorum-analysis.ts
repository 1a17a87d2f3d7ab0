import type { ClusterStatus, SectionStatus, QuorumStatus, QuorumStep } from '@steward/contracts'
import { sectionOf } from '../../cluster/index.ts'

const counted = ['configNodes', 'qdevice', 'ha'] as const
type Unread = { name: (typeof counted)[number]; error: SectionStatus['error'] }

/** The readings that the vote count depends on and that are missing. Without them the count is labelled as a guess. */
export function missingQuorumReadings(clusterStatus: ClusterStatus): Unread[] {
  if (clusterStatus.quorum.state === 'single-node' || clusterStatus.quorum.state === 'unknown') return []
  return counted.flatMap((name) => {
    const section = sectionOf(clusterStatus, name)
    return (section?.readAt ?? null) === null ? [{ name, error: section?.error ?? null }] : []
  })
}

export type QuorumHeadline = {
  key: 'any' | 'next' | 'some' | 'lowered' | 'alone' | 'uncounted' | 'single' | 'lost' | 'apart' | 'split' | 'unknown'
  level: 'fine' | 'warn' | 'critical' | 'unknown'
}

/** The quorum page's headline and its severity. Unread values never count as healthy. */
export function quorumHeadlineOf(clusterStatus: ClusterStatus): QuorumHeadline {
  const { quorum } = clusterStatus
  switch (quorum.state) {
    case 'single-node':
      return { key: 'single', level: 'fine' }
    case 'unknown':
      return { key: 'unknown', level: 'unknown' }
    case 'split':
      return { key: 'split', level: 'critical' }
    case 'lost':
      return { key: quorum.unheard.length > 0 ? 'apart' : 'lost', level: 'critical' }
    case 'quorate':
      return quorateHead(clusterStatus)
  }
}

function quorateHead(clusterStatus: ClusterStatus): QuorumHeadline {
  const { ifFails, votes, qdevice, expectedLowered } = clusterStatus.quorum
  if (expectedLowered) return { key: 'lowered', level: 'warn' }
  if (ifFails.length === 0 || missingQuorumReadings(clusterStatus).length > 0)
    return { key: 'uncounted', level: 'unknown' }
  if (votes.length === 1 && qdevice === null) return { key: 'alone', level: 'fine' }
  if (ifFails.every(({ quorate }) => quorate === true))
    return { key: 'any', level: qdevice !== null && qdevice.state !== 'Connected' ? 'warn' : 'fine' }
  return { key: ifFails.some(({ quorate }) => quorate === true) ? 'some' : 'next', level: 'warn' }
}

/** The steps to restore the cluster, in order. None while all nodes are present. */
export type RecoveryStep =
  | { kind: 'network'; /** Groups of nodes that see each other. */ sides: string[][] }
  | { kind: 'minority'; nodes: string[] }
  | { kind: 'back'; say: 'Any' | 'Some' | 'More'; missing: number; returns: readonly QuorumStep[] }
  | { kind: 'wait' }
  | { kind: 'return'; nodes: string[] }
  | {
      kind: 'last'
      doubts: readonly MissingNode[]
      /** The node for the command; null while one of the missing nodes is up. */
      on: string | null
    }
/** A missing node, and whether it is known to be up. */
export type MissingNode = { node: string; up: boolean }

/** Whether a node responds to Steward, if only to report that one of its services is dead. */
export const isNodeResponding = ({ online, notAsked }: QuorumStatus['views'][number]): boolean =>
  online !== null || notAsked === 'no-file-system' || notAsked === 'no-daemon' || notAsked === 'silent'

export function quorumRecoverySteps(quorum: QuorumStatus): RecoveryStep[] {
  const network: RecoveryStep[] =
    quorum.unheard.length > 0 ? [{ kind: 'network', sides: networkPartitionsOf(quorum.views) }] : []
  const missing = quorum.votes.filter(({ present }) => present === false).map(({ node }) => node)
  switch (quorum.state) {
    case 'lost':
      return [...network, ...back(quorum), { kind: 'wait' }, lastOf(quorum, missing)]
    case 'split': {
      const nodes = quorum.views.filter(({ quorate }) => quorate === false).map(({ node }) => node)
      return [...network, { kind: 'minority', nodes }, lastOf(quorum, missing)]
    }
    case 'quorate': {
      // Nodes that are up need no recovery, and those that were not checked yet may be up.
      const silent = missing.filter(
        (node) =>
          !quorum.views.some((view) => view.node === node && (isNodeResponding(view) || view.notAsked === 'not-yet')),
      )
      return [...network, ...(silent.length > 0 ? [{ kind: 'return' as const, nodes: silent }] : [])]
    }
    case 'single-node':
    case 'unknown':
      return []
  }
}

/** The reachable nodes, in groups that see each other. A node that no other sees is a group of its own. */
export function networkPartitionsOf(views: QuorumStatus['views']): string[][] {
  const sides: (typeof views)[] = []
  for (const view of views.filter(({ online }) => online !== null)) {
    const index = sides.findIndex((side) => side.every((other) => hearEachOther(view, other)))
    if (index === -1) sides.push([view])
    else sides[index]?.push(view)
  }
  return sides.map((side) => side.map(({ node }) => node).toSorted()).toSorted((a, b) => b.length - a.length)
}

type View = QuorumStatus['views'][number]
const hearEachOther = (a: View, b: View) => a.online?.includes(b.node) === true && b.online?.includes(a.node) === true

/**
 * The steps that bring missing nodes back: power on the unresponsive ones, and fix the network of those that are up.
 */
function back({ ifReturns, unheard, needed, present }: QuorumStatus): RecoveryStep[] {
  const up = new Set(unheard.map(({ node }) => node))
  const returns = ifReturns.filter(({ node }) => node === null || !up.has(node))
  if (returns.length === 0) return []
  const enough = returns.filter(({ quorate }) => quorate === true).length
  const say = enough === returns.length ? 'Any' : enough > 0 ? 'Some' : 'More'
  return [{ kind: 'back', say, missing: Math.max(0, (needed ?? 0) - (present ?? 0)), returns }]
}

/** The last-resort step, offered only if none of the missing nodes is known to be up. */
function lastOf(quorum: QuorumStatus, missing: readonly string[]): RecoveryStep {
  const doubts = doubtsOf(quorum, missing)
  const [side = []] = networkPartitionsOf(quorum.views)
  return { kind: 'last', doubts, on: doubts.some(({ up }) => up) ? null : (side[0] ?? null) }
}

/** A node that replies to Steward is certainly up. No reply proves nothing. */
const doubtsOf = ({ views }: QuorumStatus, missing: readonly string[]): MissingNode[] =>
  missing.map((node) => ({ node, up: views.some((view) => view.node === node && isNodeResponding(view)) }))

/** The missing nodes, if none of them shows a sign of life. A node that is running calls for another repair. */
export function offlineNodesOf(quorum: QuorumStatus): string[] {
  if ((quorum.state !== 'lost' && quorum.state !== 'quorate') || quorum.unheard.length > 0) return []
  const missing = quorum.votes.filter(({ present }) => present === false).map(({ node }) => node)
  const mayRun = (view: View) => isNodeResponding(view) || view.notAsked === 'not-yet'
  return quorum.views.some((view) => missing.includes(view.node) && mayRun(view)) ? [] : missing
}
