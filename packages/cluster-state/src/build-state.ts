import type { GuestAddress, GuestRow, StorageRow } from '@steward/contracts'
import { applyGuestConditions, type GuestObservations } from './guest-conditions.ts'
import { applyGuestObstacles, type GuestDependencies } from './guest-obstacles.ts'
import { buildGuestRows, type GuestConfigSummary, type GuestExtras } from './guests.ts'
import { applyNewStorageGrace } from './new-storages.ts'
import { applyNodeConditions, findBootingNodes } from './node-conditions.ts'
import { buildNodeRows } from './nodes.ts'
import { reuseUnchangedRows } from './patch.ts'
import { updateNodePresence, type NodePresence, dropStaleNodeView } from './presence.ts'
import { debounceLoweredVotes, deriveQuorumStatus, type NodeClusterView } from './quorum.ts'
import { withSelfReportedRows } from './self-reported-rows.ts'
import type {
  PveConfigNode,
  PveHaRow,
  PveNodeStatus,
  PveQdevice,
  PveResource,
  PveStatusRow,
  PveTask,
} from '@steward/pve-format'
import type { ClusterState } from './cluster-state.ts'
import { applyStorageFaults, type StorageEvidence } from './storage-faults.ts'
import { buildStorageRows } from './storages.ts'
import {
  guestsAwaitedBy,
  guestsWithFailedStart,
  trackUserStoppedGuests,
  buildTaskRows,
  withOlderFailedTasks,
} from './tasks.ts'

/** The latest results of all readers; null for a section that was never read. */
export type ClusterReadings = {
  /** Unix seconds at which the resources were read. */
  now: number
  resources: readonly PveResource[] | null
  status: readonly PveStatusRow[] | null
  tasks: readonly PveTask[] | null
  ha: readonly PveHaRow[] | null
  configNodes: readonly PveConfigNode[] | null
  qdevice: PveQdevice | null
  answers: readonly NodeClusterView[]
  nodeDetails: ReadonlyMap<string, PveNodeStatus>
  guestConfigs: ReadonlyMap<string, GuestConfigSummary>
  reportedAddresses: ReadonlyMap<string, readonly GuestAddress[]>
  extras?: GuestExtras
  observations?: GuestObservations
  storageEvidenceOf?: (storage: StorageRow) => StorageEvidence
  dependenciesOf?: (guest: GuestRow) => GuestDependencies | null
  /** Reserved bytes of each storage, neither used nor available, by `node/storage`. Absent if not read. */
  reserved?: ReadonlyMap<string, number>
  /**
   * By node: the tasks that failed in the last day and those that followed them, which PVE's own list may have dropped.
   */
  failures?: ReadonlyMap<string, readonly PveTask[]>
  /** By node, the start of a `stopall` task that is known not to belong to a shutdown of the node. */
  bulkStops?: ReadonlyMap<string, number>
  /** Since when nodes have not accepted Steward's connections. */
  unreachedSince?: ReadonlyMap<string, number>
}
export const emptyClusterState: ClusterState = {
  guests: new Map(),
  nodes: new Map(),
  storages: new Map(),
  tasks: new Map(),
  quorum: deriveQuorumStatus({ answers: [], configNodes: null, qdevice: null }),
  memory: {
    guests: new Map(),
    nodes: new Map(),
    stoppedByPerson: new Set(),
    presence: new Map(),
    lostWithNode: new Set(),
    viewer: null,
    loweredAt: null,
  },
}

/** The nodes whose state, as far as it affects their guests, is unchanged. */
const steadyNodes = (before: ClusterState['nodes'], now: ClusterState['nodes']): Set<string> =>
  new Set(
    [...now].flatMap(([name, { state, unknown, stalledSince, ghost }]) => {
      const held = before.get(name)
      const isSame = held?.state === state && held.unknown === unknown && held.ghost === ghost
      return isSame && Boolean(held.stalledSince) === Boolean(stalledSince) ? [name] : []
    }),
  )

/**
 * Whether a node accepts connections but cannot answer. One of its services has stopped or hangs, and its guests may
 * still be running.
 */
const isMute = (notAsked: NodeClusterView['notAsked']) =>
  notAsked === 'no-file-system' || notAsked === 'no-daemon' || notAsked === 'silent'

/**
 * Builds the next cluster state from the readings and the previous state, as a pure function. `rests` says whether only
 * a guest's metrics have changed, so that its previous row can be reused.
 */
export function buildClusterState(
  readings: ClusterReadings,
  before: ClusterState,
  { rests }: { rests?: ((row: PveResource) => boolean) | undefined } = {},
): ClusterState {
  const viewer = readings.status?.find((row) => row.type === 'node' && row.local)?.name ?? before.memory.viewer
  // In a split, another node sees other members, so a difference does not mean that a node has left or returned.
  const seenBefore = viewer === before.memory.viewer ? before.memory.presence : new Map<string, NodePresence>()
  const answers = readings.answers.map(dropStaleNodeView(seenBefore))
  const { resources, selfReported } = withSelfReportedRows(readings.resources ?? [], {
    answers,
    status: readings.status,
  })
  const nodesThat = (say: (notAsked: NodeClusterView['notAsked']) => boolean) =>
    new Set(answers.flatMap(({ node, notAsked }) => (say(notAsked) ? [node] : [])))
  const mute = nodesThat(isMute)
  const nodes = buildNodeRows(resources, {
    now: readings.now,
    status: readings.status,
    configNodes: readings.configNodes,
    ha: readings.ha,
    details: readings.nodeDetails,
    before: before.nodes,
    motion: before.memory.nodes,
    presence: seenBefore,
    selfReported,
    mute,
  })
  const presence = updateNodePresence(seenBefore, nodes.rows, {
    now: readings.now,
    selfReported,
    mute,
    off: nodesThat((notAsked) => notAsked === 'offline'),
  })
  const listed = readings.tasks === null ? before.tasks : buildTaskRows(readings.tasks, nodes.rows, before.tasks)
  const tasks =
    readings.tasks === null
      ? before.tasks
      : withOlderFailedTasks(listed, { failures: readings.failures, nodes: nodes.rows, before: before.tasks })
  applyNodeConditions(nodes.rows, {
    now: readings.now,
    before: before.nodes,
    tasks: listed.values(),
    bulkStops: readings.bulkStops,
    unreachedSince: readings.unreachedSince,
  })
  const managed = new Set(
    resources.flatMap((raw) => (raw.hastate !== undefined && raw.vmid !== undefined ? [String(raw.vmid)] : [])),
  )
  const stoppedByPerson = trackUserStoppedGuests(before.memory.stoppedByPerson, listed.values(), managed, (guest) =>
    resources.some(({ vmid, status }) => status === 'stopped' && String(vmid) === guest),
  )
  const awaited = guestsAwaitedBy(readings.observations?.incompleteShutdown?.(), listed.values())
  for (const id of awaited) stoppedByPerson.delete(id)
  const booting = findBootingNodes(nodes.rows, listed.values(), readings.now)
  const isAboutToStart = (id: string, node: string) =>
    booting.has(node) && readings.guestConfigs.get(id)?.startsAtBoot === true
  const failedToStart = guestsWithFailedStart(tasks.values())
  const steady = rests && steadyNodes(before.nodes, nodes.rows)
  const guests = buildGuestRows(resources, {
    now: readings.now,
    nodes: nodes.rows,
    before: before.guests,
    motion: before.memory.guests,
    configs: readings.guestConfigs,
    reportedAddresses: readings.reportedAddresses,
    extras: readings.extras,
    stoppedByPerson,
    failedToStart,
    isAboutToStart,
    lostWithNode:
      awaited.length === 0 ? before.memory.lostWithNode : new Set([...before.memory.lostWithNode, ...awaited]),
    presence,
    rests: (raw, { id, node, beingChanged }) =>
      rests?.(raw) === true &&
      !beingChanged &&
      !booting.has(node) &&
      steady?.has(node) === true &&
      stoppedByPerson.has(id) === before.memory.stoppedByPerson.has(id) &&
      failedToStart.has(id) === (before.memory.failedToStart?.has(id) ?? false),
  })
  const { now, observations } = readings
  const { quorum, firstAt: loweredAt } = debounceLoweredVotes(
    deriveQuorumStatus({
      answers: readings.answers.map(dropStaleNodeView(presence)),
      configNodes: readings.configNodes,
      qdevice: readings.qdevice,
    }),
    before.memory.loweredAt,
    before.quorum,
  )
  const storages = applyNewStorageGrace(
    buildStorageRows(resources, { nodes: nodes.rows, before: before.storages, reserved: readings.reserved }),
    { now: readings.now, before },
  )
  applyStorageFaults(storages.rows, {
    now,
    before: before.storages,
    nodes: nodes.rows,
    evidenceOf: readings.storageEvidenceOf,
  })
  applyGuestObstacles(guests.rows, {
    before: before.guests,
    storages: storages.rows,
    quorum,
    failedToStart,
    dependenciesOf: readings.dependenciesOf,
  })
  applyGuestConditions(guests.rows, {
    nodes: nodes.rows,
    now,
    before: before.guests,
    tasks: listed.values(),
    isAboutToStart,
    observations,
  })
  return {
    guests: reuseUnchangedRows(before.guests, guests.rows),
    nodes: reuseUnchangedRows(before.nodes, nodes.rows),
    storages: reuseUnchangedRows(before.storages, storages.rows),
    tasks: reuseUnchangedRows(before.tasks, tasks),
    quorum,
    memory: {
      guests: guests.motion,
      nodes: nodes.motion,
      stoppedByPerson,
      failedToStart,
      presence,
      lostWithNode: guests.lost,
      viewer,
      loweredAt,
      newStorages: storages.newSince,
    },
  }
}
