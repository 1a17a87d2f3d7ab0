import type { ErrorCode } from './errors.ts'
import type { FindingRow, DiagnosisStatus } from './findings.ts'
import type { Freeze } from './replies/runs.ts'

/**
 * The rows that are sent to the browser. Their format keeps patches small when little changes: values are absolute if
 * possible (startedAt, not uptime), and loads are rounded. Times are Unix seconds, sizes bytes, loads fractions 0..1,
 * rates bytes per second. `null` always means "not known"; values that do not apply follow from the row's state.
 */

/** Why a value or a state is not known. The web app has a text for each. */
export type UnknownReason =
  | 'node-offline' // the cluster has lost the node
  | 'node-silent' // the cluster has lost the node, which is on: it accepts connections but does not answer
  | 'starting' // its node has just come back, and has not reported anything yet
  | 'statistics-stalled' // the node answers, but its statistics daemon has stopped broadcasting
  | 'no-right' // Steward's account may not see it
  | 'not-read-yet'
  | 'read-failed'
  | 'too-old' // the last reading is too old

/**
 * A guest's state. The words are PVE's own (the QMP run state that `/cluster/resources` reports); one that this version
 * of Steward does not know arrives as `other`, with PVE's word in `rawState`.
 */
export type GuestState =
  | 'running'
  | 'stopped'
  | 'paused'
  | 'suspended'
  | 'prelaunch'
  | 'io-error'
  | 'internal-error'
  | 'guest-panicked'
  | 'shutdown'
  | 'migrating'
  | 'other'
  | 'unknown'

export type GuestKind = 'qemu' | 'lxc'

/** Why a guest is off on purpose. null until its configuration was read. */
export type OffOnPurpose = 'template' | 'not-started-at-boot' | 'stopped-by-person' | 'marked'

/** `toldAt`: when the container or the VM's agent last reported it; null if it is in the configuration. */
export type GuestAddress = { text: string; toldAt: number | null }

/**
 * `at`: the newest backup that succeeded. If it is null and nothing has `failed`, all backup storages were read, and the
 * guest has no backup. `failed`: the latest attempt failed.
 */
export type LastBackup = { at: number | null; failed: boolean }

export type GuestRow = {
  /** The VMID as text: unique in a cluster. */
  id: string
  vmid: number
  kind: GuestKind
  node: string
  name: string | null
  state: GuestState
  /** PVE's word. While the state is unknown: the last known one. */
  rawState: string
  /** Set if `state` is unknown, or is only the last known state. */
  unknown: UnknownReason | null
  template: boolean
  offOnPurpose: OffOnPurpose | null
  /** Steward itself runs in this guest. */
  runsSteward?: true
  /** It was running when its node failed, and has not run since. */
  lostWithNode: boolean
  /** The first of `addresses`. */
  address: GuestAddress | null
  /** The last known IP addresses, the most useful one first. */
  addresses: readonly GuestAddress[]
  /** The link to its web page (http or https), which a user has confirmed and which is still in its notes. */
  webPage: string | null
  /** A link that was derived from its notes or name. It is untrusted, and only shown for confirmation. */
  proposedWebPage: string | null
  /** null: not known, which does not mean that it has none. */
  lastBackup: LastBackup | null
  /** PVE's config lock, with any of PVE's words ("backup", "migrate", "suspended" …). */
  lock: string | null
  tags: string[]
  pool: string | null
  /** The HA state, which differs from the run state. null: not managed by HA, or not known. */
  ha: string | null
  startedAt: number | null
  cpu: number | null
  cpuMax: number | null
  memory: number | null
  memoryMax: number | null
  diskUsed: number | null
  diskMax: number | null
  netIn: number | null
  netOut: number | null
  diskRead: number | null
  diskWrite: number | null
}

/** `cut-off`: the cluster has lost it, but it answers Steward: it is on, without quorum. */
export type NodeState = 'online' | 'cut-off' | 'offline' | 'unknown'

export type NodeRow = {
  /** The node's name. */
  id: string
  name: string
  state: NodeState
  unknown: UnknownReason | null
  /** True if the cluster's member list lacks this node, but guests still refer to it. */
  ghost: boolean
  nodeId: number | null
  address: string | null
  votes: number | null
  startedAt: number | null
  cpu: number | null
  cpuMax: number | null
  /** Used bytes, without `arc`. */
  memory: number | null
  /** Bytes of ZFS's cache, which PVE counts as used although ZFS frees them when needed. Absent: none, or not known. */
  arc?: number
  memoryMax: number | null
  rootUsed: number | null
  rootMax: number | null
  load: number | null
  ioWait: number | null
  swapUsed: number | null
  swapMax: number | null
  /** PVE's release on that node, e.g. "9.2.1". */
  version: string | null
  kernel: string | null
  cpuModel: string | null
  /** Whether its CPU supports hardware virtualization, which KVM requires. null: not known. */
  hvm: boolean | null
  /** Since when the node's usage data has not changed although it is online (its statistics daemon hangs). */
  stalledSince: number | null
  maintenance: boolean
}

export type StorageRow = {
  /** `node/storage`: PVE lists a shared storage once for each node, with that node's view of it. */
  id: string
  node: string
  storage: string
  state: 'available' | 'unknown'
  unknown: UnknownReason | null
  kind: string | null
  content: string[]
  shared: boolean
  used: number | null
  max: number | null
  /**
   * The space that PVE can still use: less than `max` minus `used` if a file system reserves blocks for root or has a
   * quota. null until the node was asked.
   */
  free: number | null
}

export type TaskState = 'running' | 'ok' | 'warnings' | 'failed' | 'unknown'

export type TaskRow = {
  /** The UPID. */
  id: string
  node: string
  type: string
  /** The id field of the UPID: a VMID for guest tasks, otherwise a service, storage or file name, or empty. */
  subject: string
  user: string
  token: string | null
  startedAt: number
  endedAt: number | null
  state: TaskState
  /** PVE's own final message ("OK", "WARNINGS: 2", an error); untrusted input. null while the task is running. */
  exit: string | null
  /** The task is only listed as running because its node is offline and cannot report its end. */
  unconfirmed: boolean
}

/**
 * Guests that react to a shutdown are off by then. Only after it does Steward say that one hangs; an admin can set
 * another time for the problem.
 */
export const shutdownPatienceSec = 30
/** A user who watches a shutdown may force it sooner, while a slow guest is not yet a problem. */
export const forceStopOfferSec = 10

/** One node's own view of the cluster. */
export type QuorumView = {
  node: string
  /** null if it was not asked; `notAsked` gives the reason. */
  quorate: boolean | null
  online: string[] | null
  readAt: number | null
  notAsked:
    | 'not-yet'
    | 'no-address'
    | 'offline'
    | 'failed'
    | 'no-right'
    | 'no-file-system' // its API reports that pmxcfs is not running there
    | 'no-daemon' // its proxy answers, but its pvedaemon does not
    | 'silent' // its API answered Steward before and no longer does, while the cluster sees the node
    | null
  /** Its host answers, but the API's port is closed. */
  refused?: true
  /** No port at its address accepts connections: the network between it and Steward may be interrupted. */
  unreachable?: true
}

export type QuorumVote = { node: string; votes: number; present: boolean | null }

/** The votes after one voter has left or returned, with no other change. */
export type QuorumStep = {
  /** A node's name; null for the QDevice. */
  node: string | null
  /** Votes present afterwards. */
  votes: number
  /** Whether the cluster then has quorum; null if the required number is not known (lowered by hand). */
  quorate: boolean | null
}

/**
 * A recommendation for the QDevice. `add`: an even number of nodes without one. `keep`, `repair`: there is one, and it
 * is connected or not. `remove`: there is one although the number of nodes is odd. `not-needed`: odd and without one.
 */
export type QdeviceAdvice = 'add' | 'keep' | 'repair' | 'remove' | 'not-needed'

/**
 * The state of quorum, derived from every reachable node's `/cluster/status` and from `/cluster/ha/status/current`,
 * because `/cluster/status` alone is unreliable in both directions (docs/pve-behaviour.md §6.4).
 */
export type QuorumStatus = {
  state: 'quorate' | 'lost' | 'single-node' | 'split' | 'unknown'
  unknown: UnknownReason | null
  votes: QuorumVote[]
  expected: number | null
  needed: number | null
  present: number | null
  /** How many more votes may be lost before changes stop; null if not known. */
  mayFail: number | null
  qdevice: { state: string; host: string | null; votes: number } | null
  views: QuorumView[]
  /** True if `/cluster/status` and the HA manager disagreed, and the HA manager's answer was used. */
  statusIsStale: boolean
  /** Fewer votes than configured are enough: the expected votes were lowered by hand (`pvecm expected`). */
  expectedLowered: boolean
  /** For each present voter while the cluster has quorum: the situation after its failure. */
  ifFails: QuorumStep[]
  /** For each missing voter: the situation after only that one has returned. */
  ifReturns: QuorumStep[]
  /**
   * Nodes that answer Steward but that other such nodes do not see: the problem is the network between them, or
   * corosync.
   */
  unheard: { node: string; by: string[] }[]
  /** null if the QDevice or the number of nodes is not known, and for a single node. */
  qdeviceAdvice: QdeviceAdvice | null
}

export type SectionName =
  | 'resources'
  | 'status'
  | 'tasks'
  | 'ha'
  | 'configNodes'
  | 'qdevice'
  | 'views'
  | 'nodeDetails'
  | 'guestConfigs'
  | 'history'
  | 'diagnosis'

/** When a part of the cluster's data was last read, and the present problem with it. */
export type SectionStatus = {
  part: SectionName
  readAt: number | null
  error: { code: ErrorCode; message: string; since: number } | null
}

export type ClusterStatus = {
  id: string
  /**
   * When the data was put together (Unix milliseconds): an older version that arrives later must not replace a newer
   * one.
   */
  at: number
  /** PVE's cluster name; null for a single node, or while it is not known. */
  name: string | null
  singleNode: boolean | null
  quorum: QuorumStatus
  /** PVE's release on the node that answered, e.g. "9.2.11". */
  version: string | null
  parts: SectionStatus[]
  /** Whether the connection as a whole works. */
  connection: ConnectionState
  /** Set while Steward has stopped asking PVE through a fault of its own: everything shown is old. */
  isStalled?: true
  requestsPerMinute: number
  requestBudget: number
  judgement: DiagnosisStatus
  /** Set while everything is read for the first time, or again after the cluster could not be reached. */
  firstLook?: InitialLoadStatus
  /** Set while all of Steward's writes to this cluster are stopped. */
  freeze: Freeze | null
}

/** The subject of most readings that are left, and about how long they take. */
export type InitialLoadStatus = { part: string; seconds: number }

/** A known address that presents another certificate than the confirmed one. */
export type CertificateChange = { endpoint: string; seen: string; pinned: string }

export type ConnectionState =
  /** `changed`: one of several addresses is no longer used until its certificate was compared. */
  | { state: 'connected'; since: number; changed?: CertificateChange }
  /** The node behind this connection has become a member of another connected cluster. */
  | { state: 'joined'; cluster: string; name: string }
  | { state: 'connecting' }
  | { state: 'away'; since: number; nextTryAt: number; message: string }
  | ({ state: 'certificate-changed'; since: number } & CertificateChange)
  | { state: 'token-refused'; since: number; message: string }
  | { state: 'waiting-for-sign-in' }

/** The lists that are updated by patches. */
export type Collections = {
  guests: GuestRow
  nodes: NodeRow
  storages: StorageRow
  tasks: TaskRow
  findings: FindingRow
}
export type CollectionName = keyof Collections

export type CollectionReply<Row> = {
  version: number
  /** When its data was read (Unix seconds); null before the first reading. */
  readAt: number | null
  rows: Row[]
}

/** 24 hours of load for the overview's sparklines, in five-minute steps; null = no reading. */
export type NodeLoadSeries = {
  node: string
  from: number
  step: number
  cpu: (number | null)[]
  memory: (number | null)[]
}
