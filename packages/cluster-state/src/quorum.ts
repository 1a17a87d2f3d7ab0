import type { QdeviceAdvice, QuorumStatus, QuorumStep, QuorumView, QuorumVote } from '@steward/contracts'
import type { PveConfigNode, PveHaRow, PveQdevice, PveResource, PveStatusRow } from '@steward/pve-format'

/** One node's own view of the cluster. */
export type NodeClusterView = {
  node: string
  status: readonly PveStatusRow[] | null
  ha: readonly PveHaRow[] | null
  /** The node's own `/cluster/resources`, which is only read if the others have lost it. */
  resources?: readonly PveResource[] | null
  /** When `resources` was read (Unix seconds). */
  ownAt?: number
  readAt: number | null
  /** When the node was queried (Unix seconds). */
  askedAt?: number
  notAsked: QuorumView['notAsked']
  refused?: true
  unreachable?: true
}

export type QuorumInput = {
  answers: readonly NodeClusterView[]
  configNodes: readonly PveConfigNode[] | null
  qdevice: PveQdevice | null
}

const nothingKnown: QuorumStatus = {
  state: 'unknown',
  unknown: 'not-read-yet',
  votes: [],
  expected: null,
  needed: null,
  present: null,
  mayFail: null,
  qdevice: null,
  views: [],
  statusIsStale: false,
  expectedLowered: false,
  ifFails: [],
  ifReturns: [],
  unheard: [],
  qdeviceAdvice: null,
}

/**
 * Derives quorum from all views. `/cluster/status` is a cache that is updated when the membership changes: it stays "0"
 * after `pvecm expected`, and stays "1" if only a QDevice vote is lost. `/cluster/ha/status/current` is always current,
 * so it decides if both are available (docs/dev/pve-behaviour.md §6.4).
 */
export function deriveQuorumStatus(input: QuorumInput): QuorumStatus {
  const answered = input.answers.filter((answer) => answer.status !== null)
  const views = input.answers.map(toView)
  if (answered.length === 0) {
    const denied = input.answers.some((answer) => answer.notAsked === 'no-right')
    return {
      ...nothingKnown,
      unknown: denied ? 'no-right' : input.answers.length > 0 ? 'read-failed' : 'not-read-yet',
      views,
    }
  }
  if (answered.every((answer) => isSingleNode(answer.status)))
    return { ...nothingKnown, state: 'single-node', unknown: null, views }
  if (answered.every(isStartingAlone)) return { ...nothingKnown, views }
  const quorate = views.filter((view) => view.quorate === true)
  const cut = views.filter((view) => view.quorate === false)
  const leader = bestOf(quorate) ?? bestOf(cut)
  if (!leader) return { ...nothingKnown, unknown: 'read-failed', views }
  return {
    ...countVotes(input, leader),
    state: quorate.length > 0 && cut.length > 0 ? 'split' : quorate.length > 0 ? 'quorate' : 'lost',
    unknown: null,
    views,
    statusIsStale: answered.some(disagrees),
    unheard: unheardOf(views),
    qdeviceAdvice: adviseQdevice(input),
  }
}

/**
 * Requires a second poll to confirm that the expected votes were lowered manually. While votes are being lost,
 * `/cluster/status` and the HA manager are read at different moments, which can look the same once. `firstAt` is the
 * time of the first such poll (Unix seconds).
 */
export function debounceLoweredVotes(
  quorum: QuorumStatus,
  firstAt: number | null,
  previous: QuorumStatus,
): { quorum: QuorumStatus; firstAt: number | null } {
  if (!quorum.expectedLowered) return { quorum, firstAt: null }
  const readAt = bestOf(quorum.views.filter((view) => view.quorate === true))?.readAt ?? 0
  if (firstAt !== null && readAt > firstAt) return { quorum, firstAt }
  // Otherwise a repair would pass through a state in which no node is known to be offline.
  if (previous.state === 'lost') return { quorum: previous, firstAt: firstAt ?? readAt }
  const needed = quorum.expected === null ? null : Math.floor(quorum.expected / 2) + 1
  return { quorum: { ...quorum, ...uncounted(quorum.votes), mayFail: null, needed }, firstAt: firstAt ?? readAt }
}

/** Prefers a view with a list of visible nodes, because votes cannot be counted without one. */
const bestOf = (views: readonly QuorumView[]) => views.find((view) => view.online !== null) ?? views[0]

/** A node that was never in a cluster has no row of type "cluster" and node id 0; it needs no quorum. */
const isSingleNode = (status: readonly PveStatusRow[] | null) =>
  status !== null && status.length > 0 && !status.some((row) => row.type === 'cluster')

/**
 * For a few seconds, a new cluster does not list its only node, and the HA manager's older response still reports no
 * quorum. A single member has no votes to lose, so neither counts as a loss.
 */
function isStartingAlone(answer: NodeClusterView): boolean {
  const members = answer.status?.filter((row) => row.type === 'node').length
  const isCluster = answer.status?.some((row) => row.type === 'cluster') ?? false
  return isCluster && (members === 0 || (members === 1 && fromStatus(answer) === true && fromHa(answer) === false))
}

function toView(answer: NodeClusterView): QuorumView {
  const online =
    answer.status === null
      ? null
      : answer.status
          .filter((row) => row.type === 'node' && row.online)
          .map((row) => row.name)
          .toSorted()
  const { node, readAt, notAsked, refused, unreachable } = answer
  const how = { ...(refused && { refused }), ...(unreachable && { unreachable }) }
  return { node, quorate: reportedQuorate(answer), online, readAt, notAsked, ...how }
}

/**
 * Classifies missing nodes. One that is off does not respond to Steward either; one that responds to Steward but not to
 * its peers is cut off.
 */
function unheardOf(views: readonly QuorumView[]): QuorumStatus['unheard'] {
  const answered = views.filter((view) => view.online !== null)
  return answered.flatMap(({ node }) => {
    const by = answered
      .filter((other) => other.node !== node && !other.online?.includes(node))
      .map((other) => other.node)
    return by.length === 0 ? [] : [{ node, by: by.toSorted() }]
  })
}

/**
 * `pvecm qdevice setup` depends on the number of nodes and refuses an odd one without force, because the QDevice would
 * then have one vote less than there are nodes (pve-cluster: src/PVE/CLI/pvecm.pm).
 */
function adviseQdevice({ configNodes, qdevice }: QuorumInput): QdeviceAdvice | null {
  if (configNodes === null || qdevice === null || configNodes.length < 2) return null
  const isOdd = configNodes.length % 2 === 1
  const device = toQdevice(qdevice, configNodes.length)
  if (device === null) return isOdd ? 'not-needed' : 'add'
  if (isOdd) return 'remove'
  return device.state === 'Connected' ? 'keep' : 'repair'
}

const fromStatus = (answer: NodeClusterView) => flag(answer.status?.find((row) => row.type === 'cluster')?.quorate)
const fromHa = (answer: NodeClusterView) => flag(answer.ha?.find((row) => row.type === 'quorum')?.quorate)
const flag = (value: number | boolean | undefined) => (value === undefined ? null : Boolean(value))
export const reportedQuorate = (answer: NodeClusterView) => fromHa(answer) ?? fromStatus(answer)
const disagrees = (answer: NodeClusterView) =>
  fromHa(answer) !== null && fromStatus(answer) !== null && fromHa(answer) !== fromStatus(answer)

type Count = Pick<
  QuorumStatus,
  'votes' | 'expected' | 'needed' | 'present' | 'mayFail' | 'qdevice' | 'expectedLowered' | 'ifFails' | 'ifReturns'
>

/** votequorum's rule: more than half of the expected votes must be present (corosync: man/votequorum.5). */
function countVotes(input: QuorumInput, leader: QuorumView): Count {
  const qdevice = toQdevice(input.qdevice, input.configNodes?.length ?? 0)
  const votes = votesOf(input, leader)
  if (votes.length === 0) return { ...uncounted(votes), mayFail: null, expected: null, needed: null, qdevice }
  const voters = votersOf(votes, qdevice)
  const expected = sum(voters.map((voter) => voter.votes))
  const present = sum(voters.map((voter) => (voter.present ? voter.votes : 0)))
  const majority = Math.floor(expected / 2) + 1
  if (votes.some((vote) => vote.present === null) || isStale(leader, present, majority))
    // Without quorum, no vote can be spared; with quorum, the margin is unknown.
    return { ...uncounted(votes), mayFail: leader.quorate ? null : 0, expected, needed: majority, qdevice }
  const lowered = leader.quorate === true && present < majority
  const needed = lowered ? present : majority
  return {
    votes,
    expected,
    needed,
    present,
    mayFail: leader.quorate ? Math.max(0, present - needed) : 0,
    qdevice,
    expectedLowered: lowered,
    ...stepsOf({ voters, present, majority, lowered, quorate: leader.quorate === true }),
  }
}

type Voter = { node: string | null; votes: number; present: boolean | null }

const votersOf = (votes: readonly QuorumVote[], qdevice: QuorumStatus['qdevice']): Voter[] =>
  qdevice === null
    ? [...votes]
    : [...votes, { node: null, votes: qdevice.votes, present: qdevice.state === 'Connected' }]

type Situation = { voters: readonly Voter[]; present: number; majority: number; lowered: boolean; quorate: boolean }

/** Computes, for each voter, what happens if only that voter leaves or returns. */
function stepsOf({ voters, present, majority, lowered, quorate }: Situation): Pick<Count, 'ifFails' | 'ifReturns'> {
  // PVE does not report the lowered number of expected votes, but it cannot be less than the votes present
  // (man/votequorum.5).
  const leastNeeded = lowered ? Math.floor(present / 2) + 1 : majority
  const after = (node: string | null, votes: number): QuorumStep => {
    if (votes >= majority) return { node, votes, quorate: true }
    return { node, votes, quorate: lowered && votes >= leastNeeded ? null : false }
  }
  const counting = voters.filter((voter) => voter.votes > 0)
  return {
    ifFails: quorate
      ? counting.filter((voter) => voter.present).map(({ node, votes }) => after(node, present - votes))
      : [],
    ifReturns: counting
      .filter((voter) => voter.present === false)
      .map(({ node, votes }) => after(node, present + votes)),
  }
}

/** Detects an outdated view: a node whose corosync has stopped still lists all others as online. */
const isStale = (leader: QuorumView, counted: number, needed: number) => leader.quorate === false && counted >= needed

const uncounted = (votes: readonly QuorumVote[]) => ({
  votes: votes.map((vote) => ({ ...vote, present: null })),
  present: null,
  expectedLowered: false,
  ifFails: [],
  ifReturns: [],
})

function votesOf(input: QuorumInput, leader: QuorumView): QuorumVote[] {
  const online = leader.online === null ? null : new Set(leader.online)
  // Without pmxcfs, a node is missing in the member list, although its corosync may still vote.
  const mute = new Set(
    input.answers
      .filter(({ notAsked }) => notAsked === 'no-file-system' || notAsked === 'silent')
      .map(({ node }) => node),
  )
  const named = input.configNodes ?? statusNodes(input.answers)
  return named
    .map((node) => ({
      node: node.node,
      votes: count(node.quorum_votes),
      present: online === null ? null : online.has(node.node) || (mute.has(node.node) ? null : false),
    }))
    .toSorted((a, b) => (a.node < b.node ? -1 : 1))
}

function statusNodes(answers: readonly NodeClusterView[]): PveConfigNode[] {
  const rows = answers.find((answer) => answer.status !== null)?.status ?? []
  return rows.filter((row) => row.type === 'node').map((row) => ({ node: row.name }))
}

function count(votes: string | number | undefined): number {
  const number = votes === undefined ? 1 : Number(votes)
  return Number.isInteger(number) && number >= 0 ? number : 1
}

/**
 * The QDevice has one vote in an even cluster, and one vote less than there are nodes in an odd one (pve-cluster:
 * src/PVE/CLI/pvecm.pm).
 */
function toQdevice(raw: PveQdevice | null, nodes: number): QuorumStatus['qdevice'] {
  const state = raw?.['State']
  if (typeof state !== 'string') return null
  const host = raw?.['QNetd host']
  return { state, host: typeof host === 'string' ? host : null, votes: nodes % 2 === 0 ? 1 : Math.max(1, nodes - 1) }
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0)
