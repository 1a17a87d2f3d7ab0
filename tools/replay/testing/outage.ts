import {
  buildClusterState,
  emptyClusterState,
  type ClusterReadings,
  type NodeClusterView,
} from '@steward/cluster-state'
import type { ConnectionState, Incident } from '@steward/contracts'
import { pveCalls } from '@steward/pve-client'
import { readOutageRecording, type OutageFrame } from '@steward/pve-recordings'
import { createInbox, type Inbox } from '../../../apps/bff/src/outbound/notifications/testing/inbox.ts'
import { createDiagnosis } from '../../../apps/bff/src/health/problems/diagnosis.ts'
import { createIncidentTracker } from '../../../apps/bff/src/health/incidents/tracker.ts'
import type { ClusterPoller } from '../../../apps/bff/src/pve/readers/cluster-poller.ts'
import { recordReading } from '../../../apps/bff/src/pve/readers/reading-store.ts'
import { emptyRoundResults } from '../../../apps/bff/src/pve/readers/round-results.ts'
import { createLog } from '../../../apps/bff/src/runtime/log.ts'

type Answers = {
  isUp: boolean
  at: number
  status: unknown
  ha: unknown
  tasks: unknown
  resources: Map<string, object>
}

function apply(nodes: Map<string, Answers>, { node, at, resources, ...lists }: OutageFrame): void {
  const before = nodes.get(node) ?? { status: null, ha: null, tasks: null, resources: new Map<string, object>() }
  const isUp = lists.status !== null && resources !== null
  for (const row of resources ?? []) before.resources.set(row.id, { ...before.resources.get(row.id), ...row })
  const answered = Object.fromEntries(Object.entries(lists).filter(([, list]) => list !== null))
  nodes.set(node, { ...before, ...answered, isUp, at })
}

/** A field that PVE has dropped is recorded as null. */
const resourcesOf = ({ resources }: Answers) =>
  pveCalls.clusterResources.reply.parse(
    [...resources.values()].map((row) => Object.fromEntries(Object.entries(row).filter(([, value]) => value !== null))),
  )

const viewOf = (node: string, answers: Answers): NodeClusterView =>
  answers.isUp
    ? {
        node,
        status: pveCalls.clusterStatus.reply.parse(answers.status),
        ha: answers.ha === null ? null : pveCalls.clusterHaStatus.reply.parse(answers.ha),
        resources: resourcesOf(answers),
        ownAt: answers.at,
        readAt: answers.at,
        notAsked: null,
      }
    : { node, status: null, ha: null, readAt: null, askedAt: answers.at, notAsked: 'offline' }

/** Replays an outage from PVE's answers to the messages. `onBoot`: the guests that start at boot. */
export async function replayOutage(
  name: string,
  onBoot: readonly number[],
): Promise<{ messages: Inbox['messages']; incidents: readonly Incident[] }> {
  const frames = readOutageRecording(name)
  let now = frames[0]?.at ?? 0
  const clock = { now: () => now * 1000, monotonic: () => now * 1000, sleep: async () => {} }
  const common = { cluster: 'lab', clock, log: createLog('silent') }
  const diagnosis = createDiagnosis({ ...common, remembered: null })
  const tracker = await createIncidentTracker({
    ...common,
    store: { list: async () => [], save: async () => {} },
    onChange() {},
  })
  const gathered = emptyRoundResults()
  const nodes = new Map<string, Answers>()
  let [state, readAt] = [emptyClusterState, now]
  let readings: ClusterReadings | null = null
  let connection: ConnectionState = { state: 'connected', since: now }
  const source = {
    clusterState: () => state,
    readings: () => readings,
    readAt: () => readAt,
    gathered: () => gathered,
    status: () => ({ parts: ['status', 'ha', 'tasks'].map((part) => ({ part, readAt, error: null })) }),
  }
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- rules and incidents only use these members
  const poller = source as unknown as ClusterPoller
  const cluster = () => ({
    id: 'lab',
    name: 'lab',
    guests: state.guests,
    ...tracker.update({ poller, diagnosis, name: 'lab', connection }),
  })
  const inbox = createInbox(clock, cluster)

  function read(main: [string, Answers]) {
    const [view, ...others] = [main, ...[...nodes].filter(([node]) => node !== main[0])].map((entry) =>
      viewOf(...entry),
    )
    const resources = resourcesOf(main[1])
    const vmids = resources.flatMap(({ vmid }) => vmid ?? [])
    if (!readings)
      for (const vmid of vmids) {
        const value = { values: { onboot: onBoot.includes(vmid) ? '1' : '0' }, pending: [] }
        recordReading(gathered.inputs.guestConfigs, String(vmid), { value, readAt: now, call: 'inferred' })
      }
    readings = {
      now,
      resources,
      status: view?.status ?? null,
      ha: view?.ha ?? null,
      tasks: main[1].tasks === null ? (readings?.tasks ?? null) : pveCalls.clusterTasks.reply.parse(main[1].tasks),
      configNodes: [...nodes.keys()].map((node, at) => ({ node, name: node, nodeid: at + 1, quorum_votes: 1 })),
      qdevice: null,
      answers: view ? [view, ...others] : others,
      nodeDetails: new Map(),
      guestConfigs: new Map(
        vmids.map((vmid) => [String(vmid), { startsAtBoot: onBoot.includes(vmid), addresses: [], readAt: now }]),
      ),
      reportedAddresses: new Map(),
    }
    state = buildClusterState(readings, state)
    readAt = now
    diagnosis.update(poller)
  }

  for (const round of Map.groupBy(frames, ({ at }) => Math.floor(at / 5)).values()) {
    for (const frame of round) apply(nodes, frame)
    now = Math.max(...round.map(({ at }) => at))
    const up = [...nodes].filter(([, { isUp }]) => isUp).toSorted(([a], [b]) => a.localeCompare(b))
    // As the client does, prefer a node that has quorum.
    const main = up.find(([, { status }]) => JSON.stringify(status).includes('"quorate":1')) ?? up[0]
    if (nodes.size < 3) continue
    if (main) read(main)
    if (main) connection = connection.state === 'connected' ? connection : { state: 'connected', since: now }
    else if (connection.state !== 'away') connection = { state: 'away', since: now, nextTryAt: now, message: '' }
    await inbox.round()
  }
  return { messages: inbox.messages, incidents: tracker.all() }
}
