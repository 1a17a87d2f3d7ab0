import { z } from 'zod'

export const UnknownReason = z
  .enum([
    'node-offline',
    'node-silent',
    'starting',
    'statistics-stalled',
    'no-right',
    'not-read-yet',
    'read-failed',
    'too-old',
  ])
  .describe(
    'Why a value or a state is unknown. `node-offline`: the cluster has lost the node. `node-silent`: the ' +
      'cluster has lost the node, which is on: it accepts connections but does not respond. `starting`: the ' +
      'node has just come back and has not reported anything yet. `statistics-stalled`: the node responds, but ' +
      'its statistics daemon has stopped broadcasting. `no-right`: the account that Steward reads with may not ' +
      'see it. `too-old`: the last sample is too old.',
  )
export type UnknownReason = z.infer<typeof UnknownReason>

export const GuestState = z
  .enum([
    'running',
    'stopped',
    'paused',
    'suspended',
    'prelaunch',
    'io-error',
    'internal-error',
    'guest-panicked',
    'shutdown',
    'migrating',
    'other',
    'unknown',
  ])
  .describe(
    "A guest's state, in PVE's own terms (the QMP run state that `/cluster/resources` reports). A state that " +
      "this version of Steward does not know is reported as `other`, with PVE's value in `rawState`.",
  )
export type GuestState = z.infer<typeof GuestState>

export const GuestKind = z.enum(['qemu', 'lxc'])
export type GuestKind = z.infer<typeof GuestKind>

export const OffOnPurpose = z
  .enum(['template', 'not-started-at-boot', 'stopped-by-person', 'marked'])
  .describe('Why a guest is expected to be stopped.')
export type OffOnPurpose = z.infer<typeof OffOnPurpose>

export const GuestAddress = z
  .object({ text: z.string(), toldAt: z.number().nullable() })
  .describe(
    "An IP address of a guest. `toldAt`: when the container or the VM's agent last reported it; null if it " +
      'comes from the configuration.',
  )
export type GuestAddress = z.infer<typeof GuestAddress>

export const LastBackup = z
  .object({ at: z.number().nullable(), failed: z.boolean() })
  .describe(
    "A guest's latest backup. `at`: when the newest successful one began or, until its storage has been listed, when " +
      'its task ended. If that is null and `failed` is false, all ' +
      'backup storages were read and the guest has no backup. `failed`: its latest backup, or the latest of one of ' +
      'its jobs, failed, is damaged or did not run.',
  )
export type LastBackup = z.infer<typeof LastBackup>

export const PageFailure = z
  .enum(['name-not-found', 'no-route', 'refused', 'tls', 'timeout', 'other'])
  .describe('Why a request got no response.')
export type PageFailure = z.infer<typeof PageFailure>

export const PageCheck = z
  .object({
    state: z
      .enum(['up', 'down', 'starting', 'pending', 'never-reached', 'needs-approval'])
      .describe(
        '`down`: three checks in a row have failed. `starting`: it fails while its guest boots or is being changed. ' +
          'The last three mean that it is not checked.',
      ),
    status: z.int().nullable().describe('The HTTP status; null without a response.'),
    failure: PageFailure.exactOptional().describe('For a page that is down without a response.'),
    since: z.number().nullable(),
  })
  .describe('The result of requesting a web page every minute. It is not requested while its guest does not run.')
export type PageCheck = z.infer<typeof PageCheck>

export const GuestRow = z
  .object({
    id: z.string().describe('The VMID as a string; unique within a cluster.'),
    vmid: z.int(),
    kind: GuestKind,
    node: z.string(),
    name: z.string().nullable(),
    state: GuestState,
    rawState: z.string().describe('The state as PVE reports it, or the last known one while `state` is unknown.'),
    unknown: UnknownReason.nullable().describe('Set if `state` is unknown, or is only the last known state.'),
    template: z.boolean(),
    offOnPurpose: OffOnPurpose.nullable().describe(
      'null if the guest is not expected to be stopped, and until its configuration has been read.',
    ),
    runsSteward: z.literal(true).exactOptional().describe('Steward itself runs in this guest.'),
    lostWithNode: z.boolean().describe('The guest was running when its node failed, and has not run since.'),
    address: GuestAddress.nullable().describe('The first of `addresses`.'),
    addresses: z.array(GuestAddress).readonly().describe('The last known IP addresses, the most useful one first.'),
    webPage: z
      .string()
      .nullable()
      .describe(
        "The URL of the guest's web page (http or https), if a user has confirmed it and it is still in the " +
          "guest's notes.",
      ),
    pageCheck: PageCheck.nullable().describe('null without a `webPage`.'),
    frozen: z.boolean().describe('PVE reports the VM as running, but its QEMU process does not answer.'),
    brokenByUpdate: z.boolean().describe('An update has broken the guest, and no check has found it working since.'),
    beingChanged: z.boolean().describe('A task or run that may interrupt the guest is working on it.'),
    obstacle: z
      .enum(['storage-unusable', 'storage-gone', 'bridge-missing', 'no-quorum', 'start-failed'])
      .nullable()
      .describe(
        'What is known to keep a stopped guest from starting, apart from its lock and its node. A running guest ' +
          'can only have `storage-unusable`. `storage-gone`: removed, disabled, or restricted to other nodes.',
      ),
    downSince: z.number().nullable().describe('When its outage began; null without one, or if the start was not seen.'),
    proposedWebPage: z
      .string()
      .nullable()
      .describe("A URL derived from the guest's notes or name. It is untrusted, and shown only for confirmation."),
    lastBackup: LastBackup.nullable().describe(
      'null means unknown, not that the guest has no backup: after a start, Steward needs a few minutes to list all storages. `readBackupHistory` with `fresh=1` does not wait for that.',
    ),
    lock: z.string().nullable().describe('PVE\'s config lock ("backup", "migrate", "suspended" …).'),
    tags: z.array(z.string()),
    pool: z.string().nullable(),
    ha: z
      .string()
      .nullable()
      .describe('The HA state, which differs from the run state. null: not managed by HA, or not known.'),
    startedAt: z.number().nullable(),
    cpu: z.number().nullable().describe('The load of its CPUs, from 0 to 1.'),
    cpuMax: z.number().nullable().describe('The number of its CPUs.'),
    memory: z.number().nullable().describe('Used bytes.'),
    memoryMax: z.number().nullable().describe('Assigned bytes.'),
    diskUsed: z.number().nullable(),
    diskMax: z.number().nullable(),
    netIn: z.number().nullable(),
    netOut: z.number().nullable(),
    diskRead: z.number().nullable(),
    diskWrite: z.number().nullable(),
  })
  .describe(
    'A VM or container. Times are Unix seconds, sizes bytes, loads fractions from 0 to 1, and rates bytes per ' +
      'second.',
  )
export type GuestRow = z.infer<typeof GuestRow>

export const NodeState = z
  .enum(['online', 'cut-off', 'offline', 'unknown'])
  .describe(
    "A node's state. `cut-off`: the cluster has lost the node, but it still responds to Steward, so it is " +
      'running without quorum.',
  )
export type NodeState = z.infer<typeof NodeState>

export const NodeRow = z.object({
  id: z.string().describe("The node's name."),
  name: z.string(),
  state: NodeState,
  unknown: UnknownReason.nullable(),
  ghost: z.boolean().describe("True if the cluster's member list lacks this node, but guests still refer to it."),
  nodeId: z.int().nullable(),
  address: z.string().nullable(),
  votes: z.int().nullable(),
  startedAt: z.number().nullable(),
  cpu: z.number().nullable(),
  cpuMax: z.number().nullable().describe('The number of its CPU threads.'),
  memory: z.number().nullable().describe('Used bytes, without `arc`.'),
  arc: z
    .number()
    .exactOptional()
    .describe(
      'The size of the ZFS cache in bytes, which PVE counts as used although ZFS frees it on demand. Absent if ' +
        'there is none or it is unknown.',
    ),
  memoryMax: z.number().nullable(),
  rootUsed: z.number().nullable().describe('Used bytes of its root file system.'),
  rootMax: z.number().nullable(),
  load: z.number().nullable().describe('The load average.'),
  ioWait: z.number().nullable(),
  swapUsed: z.number().nullable(),
  swapMax: z.number().nullable(),
  version: z.string().nullable().describe('PVE\'s release on that node, e.g. "9.2.1".'),
  kernel: z.string().nullable(),
  cpuModel: z.string().nullable(),
  hvm: z
    .boolean()
    .nullable()
    .describe('Whether the CPU supports hardware virtualization, which KVM requires; null if unknown.'),
  stalledSince: z
    .number()
    .nullable()
    .describe('When the metrics of an online node stopped changing, which means that its statistics daemon hangs.'),
  maintenance: z.boolean(),
  downSince: z.number().nullable().describe('When Steward first saw that the cluster has lost the node.'),
  shutdownAt: z
    .number()
    .nullable()
    .describe('When an orderly shutdown began; null once the node is back, or has been away for ten minutes.'),
})
export type NodeRow = z.infer<typeof NodeRow>

export const StorageFault = z.object({
  reason: z
    .enum(['inactive', 'hangs', 'pool-inactive', 'pool-failed', 'pool-missing', 'data-full', 'metadata-full'])
    .describe(
      '`inactive`: PVE cannot open it. `pool-failed` is about ZFS or LVM-thin, and `pool-missing` about ZFS; the other reasons of pools are about LVM-thin.',
    ),
  since: z.number().describe('When Steward first saw a fault.'),
  error: z.string().nullable().describe("PVE's own message; untrusted input."),
})
export type StorageFault = z.infer<typeof StorageFault>

export const StorageRow = z.object({
  id: z
    .string()
    .describe("`node/storage`: PVE lists a shared storage once for each node, with that node's view of it."),
  node: z.string(),
  storage: z.string(),
  state: z.enum(['available', 'unknown']),
  unknown: UnknownReason.nullable(),
  fault: StorageFault.nullable().describe('Why the node cannot use the storage, or cannot write to it.'),
  zfsPool: z
    .object({
      name: z.string(),
      health: z.string().nullable().describe('Such as `ONLINE` or `DEGRADED`; null while it is not imported.'),
    })
    .optional()
    .describe('The ZFS pool that holds it, also for a directory.'),
  kind: z.string().nullable(),
  content: z.array(z.string()),
  shared: z.boolean(),
  used: z.number().nullable(),
  max: z.number().nullable().describe('Its size in bytes.'),
  free: z
    .number()
    .nullable()
    .describe(
      'The space that PVE can still use: less than `max` minus `used` if the file system reserves blocks for ' +
        'root or has a quota. null until the node has been queried.',
    ),
})
export type StorageRow = z.infer<typeof StorageRow>

export const TaskState = z.enum(['running', 'ok', 'warnings', 'failed', 'unknown'])
export type TaskState = z.infer<typeof TaskState>

export const TaskRow = z.object({
  id: z.string().describe('The UPID.'),
  node: z.string(),
  type: z.string(),
  subject: z
    .string()
    .describe('The id field of the UPID: a VMID for guest tasks, otherwise a service, storage or file name, or empty.'),
  user: z.string(),
  token: z.string().nullable(),
  startedAt: z.number(),
  endedAt: z.number().nullable(),
  state: TaskState,
  exit: z
    .string()
    .nullable()
    .describe(
      'PVE\'s own final message ("OK", "WARNINGS: 2", an error); untrusted input. null while the task is running.',
    ),
  unconfirmed: z
    .boolean()
    .describe('The task is listed as running, but may have ended: its node is offline, or has only just returned.'),
})
export type TaskRow = z.infer<typeof TaskRow>
