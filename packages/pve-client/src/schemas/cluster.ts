import * as z from 'zod'
import { flag, list, longList, maybe, numeric, text } from '../wire.ts'

/**
 * One row of /cluster/resources. The keys depend on `type` and on the age of the statistics (docs/pve-behaviour.md §7);
 * `status` of a VM is QEMU's run state, not just running or stopped.
 */
export const Resource = z.object({
  id: text,
  type: text,
  status: maybe(text),
  node: maybe(text),
  name: maybe(text),
  vmid: maybe(numeric),
  template: maybe(flag),
  lock: maybe(text),
  tags: maybe(text),
  pool: maybe(text),
  hastate: maybe(text),
  /** Fraction of `maxcpu`. */
  cpu: maybe(numeric),
  maxcpu: maybe(numeric),
  mem: maybe(numeric),
  maxmem: maybe(numeric),
  memhost: maybe(numeric),
  disk: maybe(numeric),
  maxdisk: maybe(numeric),
  netin: maybe(numeric),
  netout: maybe(numeric),
  diskread: maybe(numeric),
  diskwrite: maybe(numeric),
  uptime: maybe(numeric),
  level: maybe(text),
  'cgroup-mode': maybe(numeric),
  'host-arch': maybe(text),
  storage: maybe(text),
  plugintype: maybe(text),
  content: maybe(text),
  shared: maybe(flag),
  sdn: maybe(text),
  network: maybe(text),
  'network-type': maybe(text),
  protocol: maybe(text),
  'zone-type': maybe(text),
})

/** The types that PVE 8 and 9 send; `template` and `shared` are 0 or 1. */
const plainResource = {
  ...kinds('string', [
    'id',
    'type',
    'status',
    'node',
    'name',
    'lock',
    'tags',
    'pool',
    'hastate',
    'level',
    'host-arch',
    'storage',
    'plugintype',
    'content',
    'sdn',
    'network',
    'network-type',
    'protocol',
    'zone-type',
  ]),
  ...kinds('number', [
    'vmid',
    'template',
    'cpu',
    'maxcpu',
    'mem',
    'maxmem',
    'memhost',
    'disk',
    'maxdisk',
    'netin',
    'netout',
    'diskread',
    'diskwrite',
    'uptime',
    'cgroup-mode',
    'shared',
  ]),
}

/** All rows of /cluster/resources: thousands of them in a large cluster, every few seconds. */
export const Resources = longList(plainResource, Resource)

function kinds<K extends 'string' | 'number'>(kind: K, keys: readonly string[]): Record<string, K> {
  return Object.fromEntries(keys.map((key) => [key, kind]))
}

/** One row of /cluster/status: the cluster (absent on a standalone node) or a node. */
const ClusterStatusRow = z.object({
  id: text,
  type: text,
  name: text,
  /** Only in the cluster's row: number of nodes, configuration version, quorum as seen by the answering node. */
  nodes: maybe(numeric),
  version: maybe(numeric),
  quorate: maybe(flag),
  nodeid: maybe(numeric),
  online: maybe(flag),
  local: maybe(flag),
  ip: maybe(text),
  level: maybe(text),
})

/** Parsed strictly, because quorum would be misjudged if a row were dropped. */
export const ClusterStatus = z.array(ClusterStatusRow)

/** A row of either task list. In /cluster/tasks a running task has no `status`; in a node's list it says RUNNING. */
export const TaskRow = z.object({
  upid: z.string(),
  node: text,
  type: text,
  id: maybe(text),
  user: text,
  tokenid: maybe(text),
  starttime: numeric,
  endtime: maybe(numeric),
  status: maybe(text),
  pid: maybe(numeric),
  pstart: maybe(numeric),
  saved: maybe(flag),
})

export const NodeRow = z.object({
  node: text,
  status: text,
  id: maybe(text),
  type: maybe(text),
  level: maybe(text),
  cpu: maybe(numeric),
  maxcpu: maybe(numeric),
  mem: maybe(numeric),
  maxmem: maybe(numeric),
  disk: maybe(numeric),
  maxdisk: maybe(numeric),
  uptime: maybe(numeric),
  /** SHA-256 of the certificate of this node's API. */
  ssl_fingerprint: maybe(text),
})

/** The last status written by the HA manager and by each node's LRM. */
export const HaManagerStatus = z.object({
  /** `maintenance_node`: the node to which HA moves the guest back after its maintenance. */
  manager_status: maybe(
    z.looseObject({ service_status: maybe(z.record(z.string(), z.looseObject({ maintenance_node: maybe(text) }))) }),
  ),
  lrm_status: maybe(z.record(z.string(), z.object({ state: maybe(text) }))),
})

/** One row of /cluster/ha/status/current; `type` is quorum, master, fencing, lrm or service. */
export const HaStatusRow = z.object({
  id: text,
  type: text,
  status: maybe(text),
  node: maybe(text),
  quorate: maybe(flag),
  timestamp: maybe(numeric),
  'armed-state': maybe(text),
  resource_mode: maybe(text),
  sid: maybe(text),
  state: maybe(text),
  crm_state: maybe(text),
  request_state: maybe(text),
  group: maybe(text),
  comment: maybe(text),
  max_restart: maybe(numeric),
  max_relocate: maybe(numeric),
  failback: maybe(flag),
})

const ConfigNode = z.looseObject({
  name: maybe(text),
  node: text,
  nodeid: numeric,
  quorum_votes: maybe(numeric),
  ring0_addr: maybe(text),
})

/** Parsed strictly, because votes would be miscounted if a row were dropped. */
export const ConfigNodes = z.array(ConfigNode)

/** The totem section of corosync.conf; null on a standalone node. */
export const Totem = z
  .object({
    cluster_name: text,
    config_version: numeric,
    version: maybe(numeric),
    ip_version: maybe(text),
    link_mode: maybe(text),
    secauth: maybe(text),
    token: maybe(numeric),
    token_coefficient: maybe(numeric),
    interface: maybe(z.record(z.string(), z.looseObject({ linknumber: maybe(numeric) }))),
  })
  .nullable()

export const JoinInfo = z.object({
  config_digest: text,
  preferred_node: text,
  nodelist: z.array(
    z.looseObject({
      name: text,
      nodeid: numeric,
      quorum_votes: maybe(numeric),
      ring0_addr: maybe(text),
      pve_addr: maybe(text),
      pve_fp: maybe(text),
    }),
  ),
  totem: Totem,
})

/** The keys are those of corosync-qdevice-tool, such as `State` and `Last poll call`; empty without a QDevice. */
export const Qdevice = z.record(z.string(), text)

export const ClusterOptions = z.looseObject({
  'allowed-tags': maybe(z.array(text)),
  description: maybe(text),
  ha: maybe(z.looseObject({ shutdown_policy: maybe(text) })),
  'next-id': maybe(z.looseObject({ lower: maybe(numeric), upper: maybe(numeric) })),
  'tag-style': maybe(z.looseObject({ 'case-sensitive': maybe(flag) })),
  mac_prefix: maybe(text),
  keyboard: maybe(text),
  language: maybe(text),
})

export const BackupJob = z.looseObject({
  id: text,
  enabled: maybe(flag),
  schedule: maybe(text),
  storage: maybe(text),
  mode: maybe(text),
  all: maybe(flag),
  vmid: maybe(text),
  pool: maybe(text),
  exclude: maybe(text),
  node: maybe(text),
  comment: maybe(text),
  script: maybe(text),
  'next-run': maybe(numeric),
  'prune-backups': maybe(z.union([text, z.record(z.string(), text)])),
})

export const ScheduledRun = z.object({ timestamp: numeric, utc: text })

export const NotificationWebhook = z.looseObject({ name: text, url: text, disable: maybe(flag) })
export const NotificationMatcher = z.looseObject({ name: text, target: maybe(z.array(text)), disable: maybe(flag) })

export const NotBackedUp = z.object({ vmid: numeric, type: text, name: maybe(text) })

/** `name` of a disk is its volume; a guest in the job that does not exist has the type `unknown`. */
export const BackupVolumes = z.object({
  children: list(
    z.looseObject({
      id: numeric,
      type: text,
      name: maybe(text),
      children: maybe(
        z.array(z.looseObject({ id: text, name: maybe(text), included: maybe(flag), reason: maybe(text) })),
      ),
    }),
  ),
})

export const Replication = z.looseObject({
  id: text,
  guest: numeric,
  target: text,
  type: maybe(text),
  source: maybe(text),
  schedule: maybe(text),
  disable: maybe(flag),
  remove_job: maybe(text),
})

export const LogRow = z.object({
  uid: text,
  node: text,
  tag: text,
  msg: text,
  pri: numeric,
  time: numeric,
  user: maybe(text),
  pid: maybe(numeric),
  id: maybe(text),
})

export const HaResource = z.looseObject({
  sid: text,
  type: maybe(text),
  state: maybe(text),
  group: maybe(text),
  comment: maybe(text),
  max_restart: maybe(numeric),
  max_relocate: maybe(numeric),
  failback: maybe(flag),
  digest: maybe(text),
})

export const HaRule = z.looseObject({
  rule: text,
  type: text,
  resources: maybe(text),
  nodes: maybe(text),
  affinity: maybe(text),
  strict: maybe(flag),
  disable: maybe(flag),
  comment: maybe(text),
})

export const HaGroup = z.looseObject({
  group: text,
  nodes: maybe(text),
  restricted: maybe(flag),
  nofailback: maybe(flag),
  comment: maybe(text),
})

export const Vnet = z.object({ vnet: text, zone: maybe(text), vlanaware: maybe(flag) })
