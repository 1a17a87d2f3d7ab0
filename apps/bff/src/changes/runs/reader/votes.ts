import { deriveQuorumStatus, findStoppingNodes } from '@steward/cluster-state'
import type { CallOptions, PveApi } from '@steward/pve-client'
import type { HaNow, VotesNow } from '@steward/runbooks'
import { hasArmedWatchdog, isHaDisarmed } from '@steward/verdicts'
import { unixSeconds } from '../../../runtime/clock.ts'
import { askQuorum, readQdevice, viaNode } from './cluster-reads.ts'
import { votesOf } from './cluster.ts'
import { auditorApi, nullIfForbidden, nullIfCallFails, type ReaderContext } from './reader-context.ts'

/** Counts the votes again. `polled` is null if the last poll could not count them. */
export async function readVotes(
  context: ReaderContext,
  polled: VotesNow | null,
  options?: { fresh: boolean },
): Promise<VotesNow | null> {
  if (polled === null) return askForVotes(context)
  if (polled.needed === null) return polled
  const counting = countVotes(context).catch(nullIfForbidden)
  return { ...polled, ...(await (options?.fresh ? counting : counting.catch(nullIfCallFails))) }
}

/** The answers of all nodes that give one. */
async function askEachNode<Answer>(
  context: ReaderContext,
  ask: (api: PveApi, there: CallOptions) => Promise<Answer>,
): Promise<Answer[]> {
  const api = auditorApi(context)
  // An address without a node's name, such as a load balancer, only gets calls that name none.
  const routes: CallOptions[] = [{}, ...[...context.clusterState().nodes.keys()].map(viaNode)]
  const answers: (Answer | null)[] = await Promise.all(routes.map((there) => ask(api, there).catch(nullIfCallFails)))
  return answers.filter((answer): answer is Answer => answer !== null)
}

async function askForVotes(context: ReaderContext): Promise<VotesNow | null> {
  const views = await askEachNode(context, async (api, there) => {
    const status = (await api.call('clusterStatus', {}, there)).data
    const ha = (await api.call('clusterHaStatus', {}, there)).data
    const quorum = deriveQuorumStatus({
      answers: [{ node: there.via ?? '', status, ha, readAt: null, notAsked: null }],
      configNodes: (await api.call('clusterConfigNodes', {}, there)).data,
      qdevice: (await api.call('clusterConfigQdevice', {}, there)).data,
    })
    return { quorum, stopping: await readStoppingNodes(context, there) }
  })
  // A reinstalled member calls itself a single node, which says nothing about the others.
  const view =
    views.find(({ quorum }) => quorum.state === 'quorate') ?? views.find(({ quorum }) => quorum.state === 'lost')
  const votes = view && votesOf(view.quorum)
  if (!view || !votes) return null
  // A vote that is missing cannot be lost again.
  const ofNode = Object.fromEntries(view.quorum.votes.map((vote) => [vote.node, vote.present ? vote.votes : 0]))
  return { ...votes, ofNode, stopping: view.stopping.filter((node) => ofNode[node]) }
}

/** Counts on the side with quorum; null if the votes of the members are not known. */
async function countVotes(context: ReaderContext): Promise<Pick<VotesNow, 'present' | 'stopping'> | null> {
  const { votes, qdevice } = context.clusterState().quorum
  if (votes.length === 0) return null
  const api = auditorApi(context)
  const { status, there } = await askQuorum(api)
  const online = new Set(status.flatMap((row) => (row.type === 'node' && row.online ? [row.name] : [])))
  const device = qdevice && (await readQdevice(api, there))?.state === 'Connected' ? qdevice.votes : 0
  return {
    present: votes.reduce((sum, vote) => sum + (online.has(vote.node) ? vote.votes : 0), device),
    stopping: (await readStoppingNodes(context, there)).filter((node) => online.has(node)),
  }
}

async function readStoppingNodes(context: ReaderContext, there: CallOptions): Promise<string[]> {
  const { data } = await auditorApi(context).call('clusterTasks', {}, there)
  const { poller, diagnosis } = context.clusterView()
  const { bulkStops } = poller.gathered()
  const byTasks = findStoppingNodes(context.clusterState().nodes, data, { now: unixSeconds(context.clock), bulkStops })
  return [...new Set([...byTasks, ...(diagnosis.stoppingNodes?.() ?? [])])]
}

export const readHa = async (context: ReaderContext): Promise<HaNow | null> =>
  (await askForHa(auditorApi(context), {}).catch(nullIfCallFails)) ?? (await askEachNode(context, askForHa))[0] ?? null

/** An agent does not wait for resources in these states (pve-ha-manager: src/PVE/HA/Tools.pm). */
const idleStates = new Set(['stopped', 'freeze', 'error', 'request_start'])

async function askForHa(api: PveApi, there: CallOptions): Promise<HaNow> {
  const { data } = await api.call('clusterHaStatus', {}, there)
  const forShutdown: Pick<HaNow, 'serving' | 'disarmed'> = {
    serving: data.flatMap(({ node, crm_state: state }) => (node && state && !idleStates.has(state) ? node : [])),
    ...(isHaDisarmed(data) && { disarmed: data.some((row) => row.resource_mode === 'ignore') ? 'ignore' : 'freeze' }),
  }
  if (data.some((row) => row['armed-state'] === 'disarmed')) return { ...forShutdown, resources: [], watched: [] }
  return {
    ...forShutdown,
    // HA leaves a frozen resource alone. If its node's watchdog still runs, `watched` has it.
    resources: data.flatMap(({ type, sid, node, state }) =>
      type === 'service' && sid !== undefined && node !== undefined && state !== 'ignored' && state !== 'freeze'
        ? [{ sid, node }]
        : [],
    ),
    watched: data.flatMap((row) => (hasArmedWatchdog(row) ? (row.node ?? []) : [])),
  }
}
