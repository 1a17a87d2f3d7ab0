import type { NodeRow } from '@steward/contracts'
import { PveError, type CallReply } from '@steward/pve-client'
import type { NodeClusterView } from '@steward/cluster-state'
import { forbiddenRetryMs } from '../scheduler/backoff.ts'
import type { PollingRound, RoundContext, PollTarget } from '../scheduler/round.ts'

export const isNodeLost = (node: NodeRow | undefined) => node?.state === 'offline' || node?.state === 'cut-off'
/** A node without its cluster file system takes this long to report that (measured on 9.2: 3 to 13 s). */
const lostAnswerMs = 20_000
const silentAfterMs = 3_000
/**
 * While corosync recovers, a node that was cut off fails some calls. For this long after its last response it still
 * counts as on.
 */
const trustedForSec = 45
/** Within this time the cluster notices that a node is gone. */
export const nodeLossDetectionSec = 15

/**
 * Whether the node has reported a stopped service. Each such response takes seconds, so a slow one means nothing new:
 * only a response, a timeout or a refused connection replaces it.
 */
const isExplained = (answer: NodeClusterView | undefined) =>
  answer?.notAsked === 'no-file-system' || answer?.notAsked === 'no-daemon'

/** The cluster sees the node, which has answered before and now does not: it is asked again at once. */
const fellSilent = ({ name }: NodeRow, { gathered, answeredBefore }: RoundContext) => {
  const { notAsked = null } = gathered.answers.get(name) ?? {}
  return answeredBefore.has(name) && (notAsked === 'failed' || notAsked === 'silent')
}

/** Nodes without any view yet are asked at the same time: one after the other, 32 of them would take 12 s. */
const isNew = ({ name }: NodeRow, { gathered }: RoundContext) => !gathered.answers.has(name)

/** A node that had no quorum is seen by one that has it now. Its outdated view would look like a split. */
const mayHaveRegainedQuorum = ({ name }: NodeRow, { clusterState: { quorum } }: RoundContext) =>
  quorum.views.some(({ node, quorate }) => node === name && quorate === false) &&
  quorum.views.some(({ quorate, online }) => quorate && online?.includes(name))

const cannotWait = (node: NodeRow, context: RoundContext) =>
  isNodeLost(node) || fellSilent(node, context) || isNew(node, context) || mayHaveRegainedQuorum(node, context)

/** The nodes to ask for their own view. `isUrgent` selects those that must be asked at once, or else the others. */
function viewTargets(context: RoundContext, isUrgent: boolean): PollTarget[] {
  const { clusterState, endpoints, mainEndpoint } = context
  // When the node that is read from has lost quorum, the earlier responses of the others are outdated.
  const alone = clusterState.quorum.views.some(({ node, quorate }) => node === mainEndpoint && quorate === false)
  return [...clusterState.nodes.values()]
    .filter((node) => endpoints.has(node.name) && node.name !== mainEndpoint)
    .filter((node) => cannotWait(node, context) === isUrgent)
    .map((node) => {
      // A node that has just left or returned is asked at once.
      const since = clusterState.memory.presence.get(node.name)?.since ?? 0
      const why = `${alone ? ' alone' : ''}${!isNodeLost(node) && isUrgent ? ' again' : ''}`
      return { id: node.name, due: `${since}${why}` }
    })
}

/** First among the rounds that can wait: it reveals a dead service, and the budget may not last for all. */
export const nodeViewRound: PollingRound = {
  id: 'views',
  section: 'views',
  everySec: { watched: 10, watchedCalm: 30, idle: 30, calm: 56 },
  refusedRetryMs: forbiddenRetryMs,
  targets: (context) => viewTargets(context, false),
  read: ({ id }, context) => readView(id, false, context),
}

/** A node that the cluster has lost may still answer Steward: its own view distinguishes a split from a dead node. */
export const lostNodeViewRound: PollingRound = {
  id: 'lostViews',
  section: 'views',
  everySec: { watched: 10, idle: 30 },
  urgent: true,
  refusedRetryMs: forbiddenRetryMs,
  targets: (context) => viewTargets(context, true),
  read: ({ id }, context) => readView(id, true, context),
}

/** Opening a connection costs a node next to nothing, so a node that no longer accepts any is soon noticed. */
export const connectionRound: PollingRound = {
  id: 'knocks',
  section: 'views',
  // With the three seconds that a connection may take, this is over before the cluster has lost the node.
  everySec: { watched: 3, idle: 15, calm: 35 },
  urgent: true,
  refusedRetryMs: forbiddenRetryMs,
  targets: (context) => viewTargets(context, false).map(({ id }) => ({ id })),
  async read({ id: node }, { gathered, reaches, answeredBefore, nowSec }) {
    const answer = gathered.answers.get(node)
    if (!answer || !answeredBefore.has(node)) return
    const [greets, connects] = await Promise.all([reaches(node, 'greets'), reaches(node, 'connects')])
    if (greets) {
      gathered.unreached.delete(node)
      gathered.hung.delete(node)
      return
    }
    // Without its cluster file system a node accepts connections and leaves them waiting, so it is still on.
    const noticed = connects ? gathered.hung : gathered.unreached
    // Only the first failure is recorded. After it, the cluster is polled every second.
    if (!noticed.has(node)) noticed.set(node, nowSec())
    if (connects && isExplained(answer)) return
    gathered.answers.set(node, { ...answer, status: null, ha: null, readAt: null, notAsked: 'failed' })
  },
}

/**
 * The status alone may be outdated. But as long as the node that is read from has quorum and sees this one, both have
 * it, and HA's status would only confirm that.
 */
const isQuorate = (status: CallReply<'clusterStatus'>) =>
  status.some((row) => row.type === 'cluster' && Boolean(row.quorate))

async function readView(node: string, isUrgent: boolean, context: RoundContext) {
  const { api, signal, nowSec, clusterState, gathered, reaches } = context
  const lost = isNodeLost(clusterState.nodes.get(node))
  const again = isUrgent && !lost
  const options = { signal, via: node, evenIfPaused: again, ...(lost ? { answerMs: lostAnswerMs } : {}) }
  const askedAt = nowSec()
  /** A slow response may arrive after that of a later request. */
  const note = (answer: Omit<NodeClusterView, 'node'>) => {
    if ((gathered.answers.get(node)?.askedAt ?? 0) <= askedAt) gathered.answers.set(node, { node, askedAt, ...answer })
  }
  const noteFailure = (
    notAsked: NodeClusterView['notAsked'],
    how: Pick<NodeClusterView, 'refused' | 'unreachable'> = {},
  ) => note({ status: null, ha: null, readAt: null, notAsked, ...how, ...ownBefore(notAsked) })
  const ownBefore = (notAsked: NodeClusterView['notAsked']): Pick<NodeClusterView, 'resources' | 'ownAt'> => {
    const { resources = null, ownAt = 0 } = gathered.answers.get(node) ?? {}
    return lost && resources && notAsked !== 'offline' && nowSec() - ownAt <= trustedForSec ? { resources, ownAt } : {}
  }
  // Steward may notice before the cluster, which takes eight seconds to be sure.
  const noticed = (at: ReadonlyMap<string, number>) => askedAt - (at.get(node) ?? 0) <= nodeLossDetectionSec
  if (lost && (noticed(gathered.unreached) || !(await reaches(node, 'connects')))) {
    gathered.unreached.delete(node)
    noteFailure('offline')
    return
  }
  if (lost && noticed(gathered.hung) && !isExplained(gathered.answers.get(node))) noteFailure('silent')
  // A node that accepts connections, or was silent before, is reported as silent before PVE has a response for it.
  const before = gathered.answers.get(node)?.unreachable ? ({ unreachable: true } as const) : {}
  const noteSilent = () => {
    if (isExplained(gathered.answers.get(node))) return
    const isNews = gathered.answers.get(node)?.notAsked !== 'silent'
    noteFailure('silent', before)
    if (isNews) context.showNow?.()
  }
  const silent = lost || (again && !context.isSlow(node)) ? setTimeout(noteSilent, silentAfterMs) : undefined
  try {
    const status = await api.call('clusterStatus', {}, options)
    const ha =
      lost || again || !isQuorate(status.data) || clusterState.quorum.state !== 'quorate'
        ? await api.call('clusterHaStatus', {}, options).catch(() => null)
        : null
    // The other nodes' metrics of a lost node are outdated.
    const own = lost ? await api.call('clusterResources', {}, options).catch(() => null) : null
    const rows = own ? { resources: own.data, ownAt: nowSec() } : ownBefore(null)
    note({ status: status.data, ha: ha?.data ?? null, ...rows, readAt: nowSec(), notAsked: null })
    gathered.unreached.delete(node)
    gathered.hung.delete(node)
  } catch (error) {
    noteFailure(brokenServiceOf(error) ?? (lost ? 'silent' : failureOf(error, again)), connectionErrorOf(error))
    if (lost) context.showNow?.()
    throw error
  } finally {
    clearTimeout(silent)
  }
}

/** Why a node that the cluster sees has given no view. */
function failureOf(error: unknown, isRetry: boolean): NodeClusterView['notAsked'] {
  if (error instanceof PveError && error.kind === 'forbidden') return 'no-right'
  return isRetry && !isCertificateDoubted(error) ? 'silent' : 'failed'
}

/** The node answers, but a user must first compare its certificate, which is reported separately. */
const isCertificateDoubted = (error: unknown) =>
  error instanceof PveError && (error.kind === 'certificate-changed' || error.kind === 'certificate-untrusted')

const connectionErrorOf = (error: unknown): Pick<NodeClusterView, 'refused' | 'unreachable'> =>
  !(error instanceof PveError) || error.kind !== 'unreachable'
    ? {}
    : error.reason.includes('refused')
      ? { refused: true }
      : { unreachable: true }

/** A node whose services have stopped reports that itself, by PVE's error or the status of its proxy. */
export function brokenServiceOf(error: unknown): 'no-file-system' | 'no-daemon' | null {
  if (!(error instanceof PveError)) return null
  if (/RPCEnvironment init request failed/.test(error.reason)) return 'no-file-system'
  return error.status === 595 ? 'no-daemon' : null
}
