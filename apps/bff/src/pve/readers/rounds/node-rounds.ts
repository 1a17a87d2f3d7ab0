import { PveError } from '@steward/pve-client'
import { latestTasksAfterFailures, lastFailureActivityByNode } from '@steward/cluster-state'
import { nodeVerdict } from '@steward/verdicts'
import { daySec } from '../../../runtime/clock.ts'
import { readingDefinitions, intervalsOf } from '../reading-definitions.ts'
import { recordMissingReading, recordReading } from '../reading-store.ts'
import { forbiddenRetryMs } from '../scheduler/backoff.ts'
import { toPollTargets, type PollingRound, type RoundContext, type PollTarget } from '../scheduler/round.ts'
import { readZfsArcSize, lastZfsArcBytes } from '../sources/arc.ts'
import { isNodeReadable } from '../sources/node-views.ts'

const nodesThere = (context: RoundContext) =>
  [...context.clusterState.nodes.values()].filter(isNodeReadable).map(({ name }) => name)

/** Reads each node's status, which both the cluster state and the rules need. */
export const nodeDetailsRound: PollingRound = {
  id: 'nodeDetails',
  section: 'nodeDetails',
  everySec: { ...intervalsOf(readingDefinitions.nodeStatus), watched: 30, watchedCalm: 50 },
  refusedRetryMs: forbiddenRetryMs * 5,
  targets: (context) => toPollTargets(nodesThere(context)),
  read: readDetails,
}

/** PVE's list for the cluster has only 25 tasks of each node, so a busy hour pushes out the failures of the night. */
export const failedTasksRound: PollingRound = {
  id: 'failures',
  section: 'nodeDetails',
  // A failure in the cluster's list makes it due at once.
  everySec: { watched: 300, watchedCalm: 900, idle: 900 },
  refusedRetryMs: forbiddenRetryMs * 5,
  targets(context) {
    const troubles = lastFailureActivityByNode(context.clusterState.tasks.values())
    return nodesThere(context).map((node) => ({ id: node, due: String(troubles.get(node) ?? 0) }))
  },
  read: readFailures,
}

/**
 * Distinguishes root's bulk shutdown of the guests from a node's shutdown, which stops pvescheduler first
 * (docs/dev/pve-behaviour.md §6.15).
 */
export const bulkStopRound: PollingRound = {
  id: 'bulkStops',
  section: null,
  everySec: { watched: 60, idle: 60 },
  urgent: true,
  refusedRetryMs: forbiddenRetryMs,
  targets: ({ clusterState }) =>
    [...clusterState.nodes.values()].flatMap((row) =>
      nodeVerdict(row).reason === 'stopping' ? [{ id: row.name, due: String(row.shutdownAt) }] : [],
    ),
  async read({ id: node }, { api, signal, clusterState, gathered, showNow }) {
    const startedAt = clusterState.nodes.get(node)?.shutdownAt
    const { data } = await api.call('nodeServiceState', { node, service: 'pvescheduler' }, { signal })
    if (!startedAt || data.state !== 'running') return
    gathered.bulkStops.set(node, startedAt)
    showNow?.()
  },
}

export const nodeLoadHistoryRound: PollingRound = {
  id: 'history',
  section: 'history',
  everySec: { watched: 300, watchedCalm: 900, idle: 600, calm: 1800 },
  refusedRetryMs: forbiddenRetryMs * 5,
  targets: (context) => toPollTargets(nodesThere(context)),
  async read({ id: node }, { api, signal, gathered, nowSec }) {
    const rows = (await api.call('nodeRrd', { node, timeframe: 'day', cf: 'AVERAGE' }, { signal })).data
    gathered.arc.set(node, { bytes: lastZfsArcBytes(rows), readAt: nowSec() })
    gathered.history.set(node, toHistory(rows))
  },
}

/** Load metrics older than this are dropped: they are shown without an age, and would be mistaken for current ones. */
const detailsLifeSec = 60

async function readDetails({ id: node }: PollTarget, context: RoundContext) {
  const { api, signal, nowSec, gathered } = context
  try {
    const { data } = await api.call('nodeStatus', { node }, { signal })
    const value = { ...data, arc: await readZfsArcSize(node, data, context) }
    gathered.nodeDetails.set(node, value)
    gathered.detailsReadAt.set(node, nowSec())
    recordReading(gathered.inputs.nodeStatus, node, { value, readAt: nowSec(), call: `GET /nodes/${node}/status` })
  } catch (error) {
    recordMissingReading(gathered.inputs.nodeStatus, node, error)
    const age = nowSec() - (gathered.detailsReadAt.get(node) ?? 0)
    if (age >= detailsLifeSec || (error instanceof PveError && error.kind === 'forbidden'))
      gathered.nodeDetails.delete(node)
    throw error
  }
}

const maxTasks = 500

async function readFailures({ id: node }: PollTarget, { api, signal, nowSec, gathered }: RoundContext) {
  const limit = maxTasks
  // PVE filters by the start, but a task that took all night counts when it failed.
  const since = nowSec() - 2 * daySec
  const reply = await api.call('nodeTasks', { node, errors: true, since, limit }, { signal })
  const failed = reply.data.filter(({ endtime = 0 }) => endtime > nowSec() - daySec)
  // Most nodes have no failures and need only this one call.
  const first = Math.min(...failed.map(({ starttime }) => starttime))
  const later = failed.length === 0 ? [] : (await api.call('nodeTasks', { node, since: first, limit }, { signal })).data
  gathered.failures.set(node, [...failed, ...latestTasksAfterFailures(failed, later)])
}

/** PVE leaves a key out where it has no reading: that is a gap, never a zero. Thinned to about 144 points. */
function toHistory(
  rows: readonly {
    time: number
    cpu?: number | undefined
    memused?: number | undefined
    memtotal?: number | undefined
    arcsize?: number | undefined
  }[],
) {
  const every = Math.max(1, Math.round(rows.length / 144))
  const picked = rows.filter((_, index) => index % every === 0)
  const first = picked[0]?.time ?? 0
  const step = picked.length > 1 ? ((picked.at(-1)?.time ?? first) - first) / (picked.length - 1) : 600
  const round = (value: number | undefined) => (value === undefined ? null : Math.round(value * 1000) / 1000)
  return {
    from: first,
    step: Math.round(step),
    cpu: picked.map((row) => round(row.cpu)),
    memory: picked.map((row) =>
      row.memused === undefined || !row.memtotal
        ? null
        : round(Math.max(0, row.memused - (row.arcsize ?? 0)) / row.memtotal),
    ),
  }
}
