import type { CallName, CallReply } from './api/calls.ts'
import type { ReadPath, ReadReply } from './api/reads.ts'
import type { BackupMarks } from './backup-marks.ts'
import type { ConfigValues } from './guest/config.ts'

// Names for the replies that `api/schemas` describes. An absent key means "not known" (docs/dev/pve-behaviour.md §2.2).

/** Read-only, and with flags as numbers, so that code can also build such rows. */
type Plain<Value> = Value extends number
  ? number
  : Value extends object
    ? { readonly [Key in keyof Value]: Plain<Value[Key]> }
    : Value
type RowOf<Name extends CallName> = NonNullable<CallReply<Name>> extends readonly (infer Row)[] ? Plain<Row> : never

export type BackupJob = RowOf<'clusterBackup'>
export type Certificate = RowOf<'nodeCertificates'>
export type DownloadableTemplate = RowOf<'nodeTemplates'>
export type HaResource = RowOf<'haResources'>
export type MountUnit = RowOf<'nodeMountUnits'>
export type NetworkInterface = RowOf<'nodeNetwork'>
export type NodeDisk = RowOf<'nodeDisks'>
export type NotBackedUp = RowOf<'clusterNotBackedUp'>
export type Package = RowOf<'nodeAptVersions'>
export type PackageUpdate = RowOf<'nodeAptUpdates'>
export type PendingRow = RowOf<'qemuPending'>
export type PveConfigNode = Partial<RowOf<'clusterConfigNodes'>> & { node: string }
export type PveHaRow = RowOf<'clusterHaStatus'>
export type PveResource = RowOf<'clusterResources'>
export type PveStatusRow = Omit<RowOf<'clusterStatus'>, 'id'>
export type PveTask = RowOf<'clusterTasks'>
export type ReplicationJob = RowOf<'nodeReplication'>
export type RrdPoint = RowOf<'nodeRrd'>
export type Service = RowOf<'nodeServices'>
export type Snapshot = RowOf<'qemuSnapshots'>
export type StorageConfig = RowOf<'storageConfig'>
export type TaskLogLine = RowOf<'taskLog'>
export type ThinPool = RowOf<'nodeLvmThin'>
export type VolumeGroup = CallReply<'nodeLvm'>['children'][number]
export type ZfsPool = RowOf<'nodeZfs'>
export type ZfsPoolDetails = CallReply<'nodeZfsPool'>

export type AgentInterfaces = {
  result: readonly GuestInterface[] | Exclude<CallReply<'agentNetworkInterfaces'>['result'], unknown[]>
}
export type HaManagerStatus = CallReply<'clusterHaManager'>
export type PveQdevice = CallReply<'clusterConfigQdevice'>
export type Repositories = Plain<CallReply<'nodeAptRepositories'>>
export type Subscription = CallReply<'nodeSubscription'>
export type TaskStatus = CallReply<'taskStatus'>

export type GuestInterface = RowOf<'lxcInterfaces'>
export type StorageVolume = RowOf<'storageContent'> & BackupMarks
export type NodeNetwork = { interfaces: readonly NetworkInterface[]; changes: string | null }
/** Of these fields, containers only report `ha`. */
export type GuestStatus = Partial<
  Pick<CallReply<'qemuStatus'>, 'qmpstatus' | 'memhost' | 'ha' | 'blockstat' | 'running-machine' | 'running-qemu'>
>
/** `arc`: the bytes of the ZFS cache, which count as used memory. From the node's RRD data; PVE 8 does not report it. */
export type PveNodeStatus = CallReply<'nodeStatus'> & { arc?: number | undefined }
/** `askedAt`: Steward's clock at the same moment, in Unix seconds. */
export type NodeTime = CallReply<'nodeTime'> & { askedAt: number }

type EnrichedReplies = {
  '/nodes/{node}/{kind}/{vmid}/status/current': GuestStatus
  '/nodes/{node}/{kind}/{vmid}/config': ConfigValues
  '/nodes/{node}/disks/list': readonly NodeDisk[]
  '/nodes/{node}/storage/{storage}/content': StorageVolume[]
}

/** What the browser gets for a path of the pass-through. Its strings are untrusted. */
export type ForwardedReply<Path extends string> = Path extends keyof EnrichedReplies
  ? EnrichedReplies[Path]
  : ReadReply<Extract<Path extends `${infer Start}{kind}${infer End}` ? `${Start}qemu${End}` : Path, ReadPath>>
export type NodeDns = CallReply<'nodeDns'>
