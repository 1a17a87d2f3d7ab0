import type { BackupMarks } from './backup-marks.ts'
import type { ImportMetadata } from './guest/appliance.ts'
import type { ConfigValues } from './guest/config.ts'
import type { MappingRow, PciRow, UsbRow } from './guest/devices.ts'
import type {
  BackupJob,
  Certificate,
  HaManagerStatus,
  NetworkInterface,
  NodeDisk,
  Package,
  PendingRow,
  PveConfigNode,
  PveHaRow,
  PveNodeStatus,
  PveTask,
  ReplicationJob,
  Repositories,
  Service,
  Snapshot,
  StorageConfig,
  Subscription,
} from './replies.ts'

/**
 * The reply types of the PVE calls that the browser makes through Steward, by call name. Both the server and the web
 * app are compiled against them. Strings in these replies are untrusted.
 */
export type PassThroughReplies = {
  guestStatus: GuestStatus
  guestConfig: ConfigValues
  guestPending: readonly PendingRow[]
  cloudInitDump: string
  guestFeature: { hasFeature: number }
  guestSnapshots: readonly Snapshot[]
  guestHistory: readonly RrdPoint[]
  guestAgentNetwork: AgentInterfaces
  /** For scripts; the web app does not use it. */
  guestAgentOs: unknown
  containerInterfaces: readonly GuestInterface[]
  guestTasks: readonly PveTask[]
  nodeStatus: PveNodeStatus
  nodeConfig: { description?: string | undefined }
  nodeServices: readonly Service[]
  nodeDisks: readonly NodeDisk[]
  nodeTemplates: readonly DownloadableTemplate[]
  nodeNetwork: readonly NetworkInterface[]
  nodeCertificates: readonly Certificate[]
  nodePackages: readonly Package[]
  nodeUsb: readonly UsbRow[]
  nodePci: readonly PciRow[]
  usbMappings: readonly MappingRow[]
  pciMappings: readonly MappingRow[]
  nodeUpdates: readonly PackageUpdate[]
  packageChangelog: string
  nodeRepositories: Repositories
  nodeSubscription: Subscription
  nodeHistory: readonly RrdPoint[]
  storageContent: readonly StorageVolume[]
  importMetadata: ImportMetadata
  /** For scripts; the web app does not use it. */
  storageStatus: unknown
  storageHistory: readonly RrdPoint[]
  storageConfig: readonly StorageConfig[]
  taskStatus: TaskStatus
  taskLog: readonly TaskLogLine[]
  haStatus: readonly PveHaRow[]
  haManager: HaManagerStatus
  clusterNodes: readonly PveConfigNode[]
  clusterTotem: Totem | null
  nextVmid: number
  clusterOptions: Readonly<Record<string, unknown>>
  pools: readonly { poolid: string; comment?: string | undefined }[]
  replicationJobs: readonly {
    id: string
    guest: number
    target: string
    source?: string | undefined
    schedule?: string | undefined
    disable?: number | undefined
    rate?: number | undefined
    comment?: string | undefined
    /** Set while the job waits for its removal. */
    remove_job?: string | undefined
  }[]
  replicationStatus: readonly ReplicationJob[]
  backupJobs: readonly BackupJob[]
}

/** A guest's live status. Of these fields, containers only report `ha`. */
export type GuestStatus = {
  qmpstatus?: string | undefined
  memhost?: number | undefined
  ha?: { managed?: number | undefined; state?: string | undefined } | undefined
  blockstat?:
    | Readonly<Record<string, { failed_rd_operations?: number | undefined; failed_wr_operations?: number | undefined }>>
    | undefined
  'running-machine'?: string | undefined
  'running-qemu'?: string | undefined
}

/** An absent key is a gap, not zero. */
export type RrdPoint = Readonly<Record<string, number | undefined>> & { readonly time: number }

export type GuestInterface = {
  name: string
  'hardware-address'?: string | undefined
  'ip-addresses'?:
    | readonly { 'ip-address': string; 'ip-address-type'?: string | undefined; prefix?: number | undefined }[]
    | undefined
  /** Older releases of PVE report containers with these three keys. */
  hwaddr?: string | undefined
  inet?: string | undefined
  inet6?: string | undefined
}
/** The guest agent's list of interfaces, or its error. */
export type AgentInterfaces = {
  result: readonly GuestInterface[] | { error: { class?: string | undefined; desc?: string | undefined } }
}

/** An appliance template that PVE can download. `template` is the name of its file. */
export type DownloadableTemplate = { template: string; headline?: string | undefined; section?: string | undefined }

export type PackageUpdate = {
  Package: string
  Version: string
  OldVersion?: string | undefined
  Title?: string | undefined
  Origin?: string | undefined
}

export type StorageVolume = BackupMarks & {
  volid: string
  content: string
  format?: string | undefined
  size?: number | undefined
  used?: number | undefined
  vmid?: number | undefined
  ctime?: number | undefined
  notes?: string | undefined
  protected?: number | undefined
  encrypted?: string | undefined
  verification?: { state?: string | undefined } | undefined
}

/** `exitstatus` exists if `status` is "stopped". */
export type TaskStatus = { status: string; exitstatus?: string | undefined }
/** Line number from 1, and its text. */
export type TaskLogLine = { n: number; t: string }

export type Totem = {
  config_version?: string | number | undefined
  secauth?: string | undefined
  link_mode?: string | undefined
}
