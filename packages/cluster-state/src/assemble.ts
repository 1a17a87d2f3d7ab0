import type { GuestAddress } from '@steward/contracts'
import { toGuests, type GuestConfigSummary, type GuestExtras } from './guests.ts'
import { waitForNew } from './new-storages.ts'
import { toNodes } from './nodes.ts'
import { withOwnRows } from './own-rows.ts'
import { reuseRows } from './patch.ts'
import { followPresence, type Presence, stillValid } from './presence.ts'
import { doubtLowered, judgeQuorum, type NodeAnswer } from './quorum.ts'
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
import { toStorages } from './storages.ts'
import { failedStarts, followStops, toTasks, withFailures } from './tasks.ts'

/** The latest results of all readers; null for a section that was never read. */
export type Readings = {
  /** Unix seconds at which the resources were read. */
  now: number
  resources: readonly PveResource[] | null
  status: readonly PveStatusRow[] | null
  tasks: readonly PveTask[] | null
  ha: readonly PveHaRow[] | null
  configNodes: readonly PveConfigNode[] | null
  qdevice: PveQdevice | null
  answers: readonly NodeAnswer[]
  nodeDetails: ReadonlyMap<string, PveNodeStatus>
  guestConfigs: ReadonlyMap<string, GuestConfigSummary>
  reportedAddresses: ReadonlyMap<string, readonly GuestAddress[]>
  extras?: GuestExtras
  /** Reserved bytes of each storage, neither used nor available, by `node/storage`. Absent if not read. */
  reserved?: ReadonlyMap<string, number>
  /**
   * By node: the tasks that failed in the last day and those that followed them, which PVE's own list may have dropped.
   */
  failures?: ReadonlyMap<string, readonly PveTask[]>
}
export const emptyClusterState: ClusterState = {
  guests: new Map(),
  nodes: new Map(),
  storages: new Map(),
  tasks: new Map(),
  quorum: judgeQuorum({ answers: [], configNodes: null, qdevice: null }),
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
const isMute = (notAsked: NodeAnswer['notAsked']) =>
  notAsked === 'no-file-system' || notAsked === 'no-daemon' || notAsked === 'silent'

/**
 * Builds the next cluster state from the readings and the previous state, as a pure function. `rests` says whether only
 * a guest's metrics have changed, so that its previous row can be reused.
 */
export function assemble(
  readings: Readings,
  before: ClusterState,
  { rests }: { rests?: ((row: PveResource) => boolean) | undefined } = {},
): ClusterState {
  const viewer = readings.status?.find((row) => row.type === 'node' && row.local)?.name ?? before.memory.viewer
  // In a split, another node sees other members, so a difference does not mean that a node has left or returned.
  const seenBefore = viewer === before.memory.viewer ? before.memory.presence : new Map<string, Presence>()
  const answers = readings.answers.map(stillValid(seenBefore))
  const { resources, selfReported } = withOwnRows(readings.resources ?? [], {
    answers,
    status: readings.status,
  })
  const nodesThat = (say: (notAsked: NodeAnswer['notAsked']) => boolean) =>
    new Set(answers.flatMap(({ node, notAsked }) => (say(notAsked) ? [node] : [])))
  const mute = nodesThat(isMute)
  const nodes = toNodes(resources, {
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
  const presence = followPresence(seenBefore, nodes.rows, {
    now: readings.now,
    selfReported,
    mute,
    off: nodesThat((notAsked) => notAsked === 'offline'),
  })
  const listed = readings.tasks === null ? before.tasks : toTasks(readings.tasks, nodes.rows)
  const tasks =
    readings.tasks === null ? before.tasks : withFailures(listed, { failures: readings.failures, nodes: nodes.rows })
  const managed = new Set(
    resources.flatMap((raw) => (raw.hastate !== undefined && raw.vmid !== undefined ? [String(raw.vmid)] : [])),
  )
  const stoppedByPerson = followStops(before.memory.stoppedByPerson, listed.values(), managed, (guest) =>
    resources.some(({ vmid, status }) => status === 'stopped' && String(vmid) === guest),
  )
  const failedToStart = failedStarts(tasks.values())
  const steady = rests && steadyNodes(before.nodes, nodes.rows)
  const guests = toGuests(resources, {
    now: readings.now,
    nodes: nodes.rows,
    before: before.guests,
    motion: before.memory.guests,
    configs: readings.guestConfigs,
    reportedAddresses: readings.reportedAddresses,
    extras: readings.extras,
    stoppedByPerson,
    failedToStart,
    lostWithNode: before.memory.lostWithNode,
    presence,
    rests: (raw, { id, node }) =>
      rests?.(raw) === true &&
      steady?.has(node) === true &&
      stoppedByPerson.has(id) === before.memory.stoppedByPerson.has(id) &&
      failedToStart.has(id) === (before.memory.failedToStart?.has(id) ?? false),
  })
  const { quorum, firstAt: loweredAt } = doubtLowered(
    judgeQuorum({
      answers: readings.answers.map(stillValid(presence)),
      configNodes: readings.configNodes,
      qdevice: readings.qdevice,
    }),
    before.memory.loweredAt,
  )
  const storages = waitForNew(
    toStorages(resources, { nodes: nodes.rows, before: before.storages, reserved: readings.reserved }),
    { now: readings.now, before },
  )
  return {
    guests: reuseRows(before.guests, guests.rows),
    nodes: reuseRows(before.nodes, nodes.rows),
    storages: reuseRows(before.storages, storages.rows),
    tasks: reuseRows(before.tasks, tasks),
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
