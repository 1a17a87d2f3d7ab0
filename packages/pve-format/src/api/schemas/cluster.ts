import * as z from 'zod'
import { flag, tolerantList, fastTolerantList, optionalKey, numeric, text } from '../reply-schemas.ts'

/**
 * One row of /cluster/resources. The keys depend on `type` and on the age of the statistics (docs/dev/pve-behaviour.md §7);
 * `status` of a VM is QEMU's run state, not just running or stopped.
 */
export const Resource = z.object({
  id: text,
  type: text,
  status: optionalKey(text),
  node: optionalKey(text),
  name: optionalKey(text),
  vmid: optionalKey(numeric),
  template: optionalKey(flag),
  lock: optionalKey(text),
  tags: optionalKey(text),
  pool: optionalKey(text),
  hastate: optionalKey(text),
  /** Fraction of `maxcpu`. */
  cpu: optionalKey(numeric),
  maxcpu: optionalKey(numeric),
  mem: optionalKey(numeric),
  maxmem: optionalKey(numeric),
  memhost: optionalKey(numeric),
  disk: optionalKey(numeric),
  maxdisk: optionalKey(numeric),
  netin: optionalKey(numeric),
  netout: optionalKey(numeric),
  diskread: optionalKey(numeric),
  diskwrite: optionalKey(numeric),
  uptime: optionalKey(numeric),
  level: optionalKey(text),
  'cgroup-mode': optionalKey(numeric),
  'host-arch': optionalKey(text),
  storage: optionalKey(text),
  plugintype: optionalKey(text),
  content: optionalKey(text),
  shared: optionalKey(flag),
  sdn: optionalKey(text),
  network: optionalKey(text),
  'network-type': optionalKey(text),
  protocol: optionalKey(text),
  'zone-type': optionalKey(text),
})

/** The types that PVE 8 and 9 send; `template` and `shared` are 0 or 1. */
const plainResource = Object.fromEntries(
  Object.entries(Resource.shape).map(
    ([key, schema]) => [key, schema.safeParse('a').success ? 'string' : 'number'] as const,
  ),
)

/** All rows of /cluster/resources: thousands of them in a large cluster, every few seconds. */
export const Resources = fastTolerantList(plainResource, Resource)

/** One row of /cluster/status: the cluster (absent on a standalone node) or a node. */
const ClusterStatusRow = z.object({
  id: text,
  type: text,
  name: text,
  /** Only in the cluster's row: number of nodes, configuration version, quorum as seen by the answering node. */
  nodes: optionalKey(numeric),
  version: optionalKey(numeric),
  quorate: optionalKey(flag),
  nodeid: optionalKey(numeric),
  online: optionalKey(flag),
  local: optionalKey(flag),
  ip: optionalKey(text),
  level: optionalKey(text),
})

/** Parsed strictly, because quorum would be misjudged if a row were dropped. */
export const ClusterStatus = z.array(ClusterStatusRow)

/** A row of either task list. In /cluster/tasks a running task has no `status`; in a node's list it says RUNNING. */
export const TaskRow = z.object({
  upid: z.string(),
  node: text,
  type: text,
  id: optionalKey(text),
  user: text,
  tokenid: optionalKey(text),
  starttime: numeric,
  endtime: optionalKey(numeric),
  status: optionalKey(text),
  pid: optionalKey(numeric),
  pstart: optionalKey(numeric),
  saved: optionalKey(flag),
})

export const NodeRow = z.object({
  node: text,
  status: text,
  id: optionalKey(text),
  type: optionalKey(text),
  level: optionalKey(text),
  cpu: optionalKey(numeric),
  maxcpu: optionalKey(numeric),
  mem: optionalKey(numeric),
  maxmem: optionalKey(numeric),
  disk: optionalKey(numeric),
  maxdisk: optionalKey(numeric),
  uptime: optionalKey(numeric),
  /** SHA-256 of the certificate of this node's API. */
  ssl_fingerprint: optionalKey(text),
})

/** The last status written by the HA manager and by each node's LRM. */
export const HaManagerStatus = z.object({
  /** `maintenance_node`: the node to which HA moves the guest back after its maintenance. */
  manager_status: optionalKey(
    z.looseObject({
      service_status: optionalKey(z.record(z.string(), z.looseObject({ maintenance_node: optionalKey(text) }))),
    }),
  ),
  lrm_status: optionalKey(z.record(z.string(), z.object({ state: optionalKey(text) }))),
})

/** One row of /cluster/ha/status/current; `type` is quorum, master, fencing, lrm or service. */
export const HaStatusRow = z.object({
  id: text,
  type: text,
  status: optionalKey(text),
  node: optionalKey(text),
  quorate: optionalKey(flag),
  timestamp: optionalKey(numeric),
  'armed-state': optionalKey(text),
  resource_mode: optionalKey(text),
  sid: optionalKey(text),
  state: optionalKey(text),
  crm_state: optionalKey(text),
  request_state: optionalKey(text),
  group: optionalKey(text),
  comment: optionalKey(text),
  max_restart: optionalKey(numeric),
  max_relocate: optionalKey(numeric),
  failback: optionalKey(flag),
})

const ConfigNode = z.looseObject({
  name: optionalKey(text),
  node: text,
  nodeid: numeric,
  quorum_votes: optionalKey(numeric),
  ring0_addr: optionalKey(text),
})

/** Parsed strictly, because votes would be miscounted if a row were dropped. */
export const ConfigNodes = z.array(ConfigNode)

/** The totem section of corosync.conf; null on a standalone node. */
export const Totem = z
  .object({
    cluster_name: text,
    config_version: numeric,
    version: optionalKey(numeric),
    ip_version: optionalKey(text),
    link_mode: optionalKey(text),
    secauth: optionalKey(text),
    token: optionalKey(numeric),
    token_coefficient: optionalKey(numeric),
    interface: optionalKey(z.record(z.string(), z.looseObject({ linknumber: optionalKey(numeric) }))),
  })
  .nullable()

export const JoinInfo = z.object({
  config_digest: text,
  preferred_node: text,
  nodelist: z.array(
    z.looseObject({
      name: text,
      nodeid: numeric,
      quorum_votes: optionalKey(numeric),
      ring0_addr: optionalKey(text),
      pve_addr: optionalKey(text),
      pve_fp: optionalKey(text),
    }),
  ),
  totem: Totem,
})

/** The keys are those of corosync-qdevice-tool, such as `State` and `Last poll call`; empty without a QDevice. */
export const Qdevice = z.record(z.string(), text)

export const ClusterOptions = z.looseObject({
  'allowed-tags': optionalKey(z.array(text)),
  description: optionalKey(text),
  ha: optionalKey(z.looseObject({ shutdown_policy: optionalKey(text) })),
  'next-id': optionalKey(
    z.looseObject({
      lower: optionalKey(numeric),
      upper: optionalKey(numeric),
      unique: optionalKey(flag),
      enforce: optionalKey(flag),
    }),
  ),
  'tag-style': optionalKey(z.looseObject({ 'case-sensitive': optionalKey(flag) })),
  'token-policy': optionalKey(
    z.looseObject({ 'require-expiry': optionalKey(flag), 'max-lifetime': optionalKey(numeric) }),
  ),
  mac_prefix: optionalKey(text),
  keyboard: optionalKey(text),
  language: optionalKey(text),
})

export const BackupJob = z.looseObject({
  id: text,
  enabled: optionalKey(flag),
  schedule: optionalKey(text),
  storage: optionalKey(text),
  mode: optionalKey(text),
  all: optionalKey(flag),
  vmid: optionalKey(text),
  pool: optionalKey(text),
  exclude: optionalKey(text),
  node: optionalKey(text),
  comment: optionalKey(text),
  script: optionalKey(text),
  'next-run': optionalKey(numeric),
  'prune-backups': optionalKey(z.union([text, z.record(z.string(), text)])),
})

/** `name` of a disk is its volume; a guest in the job that does not exist has the type `unknown`. */
export const BackupVolumes = z.object({
  children: tolerantList(
    z.looseObject({
      id: numeric,
      type: text,
      name: optionalKey(text),
      children: optionalKey(
        z.array(
          z.looseObject({ id: text, name: optionalKey(text), included: optionalKey(flag), reason: optionalKey(text) }),
        ),
      ),
    }),
  ),
})

export const Replication = z.looseObject({
  id: text,
  guest: numeric,
  target: text,
  type: optionalKey(text),
  source: optionalKey(text),
  schedule: optionalKey(text),
  disable: optionalKey(flag),
  rate: optionalKey(numeric),
  comment: optionalKey(text),
  remove_job: optionalKey(text),
})

export const LogRow = z.object({
  uid: text,
  node: text,
  tag: text,
  msg: text,
  pri: numeric,
  time: numeric,
  user: optionalKey(text),
  pid: optionalKey(numeric),
  id: optionalKey(text),
})

export const HaResource = z.looseObject({
  sid: text,
  type: optionalKey(text),
  state: optionalKey(text),
  group: optionalKey(text),
  comment: optionalKey(text),
  max_restart: optionalKey(numeric),
  max_relocate: optionalKey(numeric),
  failback: optionalKey(flag),
  digest: optionalKey(text),
})

export const HaRule = z.looseObject({
  rule: text,
  type: text,
  resources: optionalKey(text),
  nodes: optionalKey(text),
  affinity: optionalKey(text),
  strict: optionalKey(flag),
  disable: optionalKey(flag),
  comment: optionalKey(text),
})

export const HaGroup = z.looseObject({
  group: text,
  nodes: optionalKey(text),
  restricted: optionalKey(flag),
  nofailback: optionalKey(flag),
  comment: optionalKey(text),
})

export const Vnet = z.object({ vnet: text, zone: optionalKey(text), vlanaware: optionalKey(flag) })
