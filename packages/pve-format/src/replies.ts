/**
 * The parts of PVE's replies that Steward uses. The compiler checks that the client's schemas return these types. An
 * absent key means "not known" (docs/dev/pve-behaviour.md §2.2).
 */

/** A row of `/cluster/resources` (pve-manager: PVE/API2/Cluster.pm). */
export type PveResource = {
  id: string
  type: string
  node?: string | undefined
  status?: string | undefined
  vmid?: number | undefined
  name?: string | undefined
  template?: number | boolean | undefined
  lock?: string | undefined
  tags?: string | undefined
  pool?: string | undefined
  hastate?: string | undefined
  uptime?: number | undefined
  cpu?: number | undefined
  maxcpu?: number | undefined
  mem?: number | undefined
  maxmem?: number | undefined
  disk?: number | undefined
  maxdisk?: number | undefined
  netin?: number | undefined
  netout?: number | undefined
  diskread?: number | undefined
  diskwrite?: number | undefined
  storage?: string | undefined
  plugintype?: string | undefined
  content?: string | undefined
  shared?: number | boolean | undefined
  level?: string | undefined
}

/** A row of `/cluster/status` (pve-manager: PVE/API2/Cluster.pm). */
export type PveStatusRow = {
  type: string
  name: string
  quorate?: number | boolean | undefined
  nodes?: number | undefined
  version?: number | undefined
  nodeid?: number | undefined
  online?: number | boolean | undefined
  local?: number | boolean | undefined
  ip?: string | undefined
}

/** A row of `/cluster/tasks`. A running task has neither `status` nor `endtime`. */
export type PveTask = {
  upid: string
  node: string
  type: string
  id?: string | undefined
  user: string
  tokenid?: string | undefined
  starttime: number
  endtime?: number | undefined
  status?: string | undefined
}

/** A row of `/cluster/ha/status/current` (pve-ha-manager: PVE/API2/HA/Status.pm). */
export type PveHaRow = {
  id: string
  type: string
  node?: string | undefined
  status?: string | undefined
  quorate?: number | boolean | undefined
  state?: string | undefined
  sid?: string | undefined
  crm_state?: string | undefined
  request_state?: string | undefined
  timestamp?: number | undefined
  'armed-state'?: string | undefined
}

/** `/cluster/ha/status/manager_status`. An `active` LRM has its watchdog armed (docs/dev/pve-behaviour.md §14.3). */
export type HaManagerStatus = {
  lrm_status?: Readonly<Record<string, { state?: string | undefined }>> | undefined
}

/** A row of `/cluster/config/nodes`. PVE returns the numbers as text. */
export type PveConfigNode = {
  node: string
  name?: string | undefined
  nodeid?: string | number | undefined
  quorum_votes?: string | number | undefined
  ring0_addr?: string | undefined
  /** The node's addresses on links 0 to 7. */
  [address: `ring${number}_addr`]: unknown
}

/**
 * `/cluster/config/qdevice`: `{}` without a QDevice, and also if the QDevice daemon of the answering node has stopped.
 */
export type PveQdevice = Record<string, unknown>

export type HaResource = {
  sid: string
  state?: string | undefined
  group?: string | undefined
  max_restart?: number | undefined
  max_relocate?: number | undefined
}
export type BackupJob = {
  id: string
  enabled?: number | undefined
  schedule?: string | undefined
  storage?: string | undefined
  mode?: string | undefined
  all?: number | undefined
  vmid?: string | undefined
  pool?: string | undefined
  exclude?: string | undefined
  node?: string | undefined
  comment?: string | undefined
  /** The hook script. */
  script?: string | undefined
  'prune-backups'?: unknown
  'next-run'?: number | undefined
}
export type NotBackedUp = { vmid: number; type: string; name?: string | undefined }
export type StorageConfig = {
  storage: string
  type: string
  content?: string | undefined
  path?: string | undefined
  nodes?: string | undefined
  shared?: number | undefined
  disable?: number | undefined
  server?: string | undefined
  export?: string | undefined
  share?: string | undefined
  datastore?: string | undefined
  pool?: string | undefined
  vgname?: string | undefined
  thinpool?: string | undefined
  /** The fingerprint of a Backup Server storage's key, or `1` for a key without one. */
  'encryption-key'?: string | undefined
  'prune-backups'?: string | Readonly<Record<string, string>> | undefined
}
/** `/nodes/{node}/status`. */
export type PveNodeStatus = {
  /**
   * The size of the ZFS cache in bytes, which counts as used memory. Read from the node's RRD data; PVE 8 does not
   * report it.
   */
  arc?: number | undefined
  uptime: number
  cpu?: number | undefined
  wait?: number | undefined
  loadavg: readonly number[]
  pveversion: string
  kversion?: string | undefined
  'current-kernel'?: { release?: string | undefined } | undefined
  'boot-info'?: { mode?: string | undefined; secureboot?: number | undefined } | undefined
  cpuinfo?:
    | {
        cpus?: number | undefined
        model?: string | undefined
        vendor?: string | undefined
        flags?: string | undefined
        hvm?: string | undefined
      }
    | undefined
  memory?:
    | {
        total?: number | undefined
        used?: number | undefined
        available?: number | undefined
        free?: number | undefined
      }
    | undefined
  swap?: { total?: number | undefined; used?: number | undefined } | undefined
  rootfs?: { total?: number | undefined; used?: number | undefined; avail?: number | undefined } | undefined
}
export type Service = {
  service: string
  name: string
  desc?: string | undefined
  state: string
  'active-state'?: string | undefined
  'unit-state'?: string | undefined
}
export type NodeDisk = {
  devpath: string
  size?: number | undefined
  used?: string | undefined
  health?: string | undefined
  wearout?: number | string | undefined
  type?: string | undefined
  model?: string | undefined
  serial?: string | undefined
}
export type ZfsPool = {
  name: string
  health: string
  size?: number | undefined
  alloc?: number | undefined
  free?: number | undefined
  frag?: number | undefined
}
export type ThinPool = {
  lv: string
  vg: string
  lv_size?: number | undefined
  used?: number | undefined
  /** `a`: active; `-`: inactive, and then its usage is reported as 0. */
  lv_state?: string | undefined
  metadata_size?: number | undefined
  metadata_used?: number | undefined
}
export type NetworkInterface = {
  iface: string
  type: string
  active?: number | undefined
  exists?: number | undefined
  method?: string | undefined
  address?: string | undefined
  cidr?: string | undefined
  gateway?: string | undefined
  cidr6?: string | undefined
  gateway6?: string | undefined
  bridge_ports?: string | undefined
  bridge_vlan_aware?: number | undefined
  slaves?: string | undefined
  bond_mode?: string | undefined
  'vlan-id'?: number | undefined
  'vlan-raw-device'?: string | undefined
  address6?: string | undefined
  method6?: string | undefined
  autostart?: number | undefined
  mtu?: number | undefined
  comments?: string | undefined
}
export type NodeNetwork = { interfaces: readonly NetworkInterface[]; changes: string | null }
export type Certificate = {
  filename: string
  fingerprint?: string | undefined
  subject?: string | undefined
  issuer?: string | undefined
  notbefore?: number | undefined
  notafter?: number | undefined
  san?: readonly string[] | undefined
}
export type Package = {
  Package: string
  Version?: string | undefined
  OldVersion?: string | undefined
  CurrentState?: string | undefined
  RunningKernel?: string | undefined
  ManagerVersion?: string | undefined
  Title?: string | undefined
}
export type Repositories = {
  errors: readonly { path: string; error: string }[]
  files: readonly {
    path: string
    repositories: readonly {
      Enabled?: number | undefined
      Types?: readonly string[] | undefined
      URIs?: readonly string[] | undefined
      Suites?: readonly string[] | undefined
      Components?: readonly string[] | undefined
    }[]
  }[]
  infos: readonly { path: string; index: number; kind: string; message: string }[]
  'standard-repos': readonly { handle: string; name: string; status?: number | undefined }[]
}
export type Subscription = {
  status: string
  level?: string | undefined
  productname?: string | undefined
  nextduedate?: string | undefined
  message?: string | undefined
}
export type NodeTime = {
  time: number
  localtime: number
  timezone: string
  /** Steward's clock at the same moment, Unix seconds. */
  askedAt: number
}
export type ReplicationJob = {
  id: string
  guest?: number | undefined
  source?: string | undefined
  target?: string | undefined
  schedule?: string | undefined
  disable?: number | undefined
  last_sync?: number | undefined
  last_try?: number | undefined
  next_sync?: number | undefined
  duration?: number | undefined
  fail_count?: number | undefined
  /** Set while the job runs. */
  pid?: number | undefined
  error?: string | undefined
}
export type Snapshot = {
  name: string
  description?: string | undefined
  snaptime?: number | undefined
  vmstate?: number | undefined
  parent?: string | undefined
  /** "prepare", "commit" or "delete" while it is being created or removed, and permanently if that has failed. */
  snapstate?: string | undefined
}
/** The current and the pending value of a setting. */
export type PendingRow = {
  key: string
  value?: string | undefined
  pending?: string | undefined
  delete?: number | undefined
}
