import { ConsoleOffer, TerminalOffer } from '../schemas/guest.ts'
import { Version } from '../schemas/access.ts'
import { TaskRow } from '../schemas/cluster.ts'
import * as node from '../schemas/node.ts'
import { list, nothing, text } from '../wire.ts'
import { define } from './define.ts'

const cf = { maybe: ['AVERAGE', 'MAX'] } as const

/** With `check-node`, PVE verifies the mappings against that node's devices. */
const onNode = { 'check-node': 'string?' } as const

const logBytes = 8 * 1024 * 1024

export const nodeCalls = {
  nodeStatus: define({ method: 'GET', path: '/nodes/{node}/status', reply: node.NodeStatus }),
  nodeVersion: define({ method: 'GET', path: '/nodes/{node}/version', reply: Version }),
  nodeTime: define({ method: 'GET', path: '/nodes/{node}/time', reply: node.NodeTime }),
  /** Makes the node fetch the HTTP headers of a URL. */
  nodeQueryUrl: define({
    method: 'GET',
    path: '/nodes/{node}/query-url-metadata',
    params: { url: 'string', 'verify-certificates': 'boolean?' },
    reply: node.UrlMetadata,
  }),
  nodeConfig: define({ method: 'GET', path: '/nodes/{node}/config', reply: node.NodeConfig }),
  nodeDns: define({ method: 'GET', path: '/nodes/{node}/dns', reply: node.NodeDns }),
  nodeHosts: define({ method: 'GET', path: '/nodes/{node}/hosts', reply: node.NodeHosts }),
  nodeServices: define({ method: 'GET', path: '/nodes/{node}/services', reply: list(node.Service), slow: true }),
  nodeServiceState: define({
    method: 'GET',
    path: '/nodes/{node}/services/{service}/state',
    reply: node.Service,
  }),
  nodeDisks: define({
    method: 'GET',
    path: '/nodes/{node}/disks/list',
    // Without skipsmart every disk is queried, which wakes sleeping ones.
    params: { skipsmart: 'boolean?' },
    reply: list(node.Disk),
    slow: true,
  }),
  nodeDiskSmart: define({
    method: 'GET',
    path: '/nodes/{node}/disks/smart',
    params: { disk: 'string' },
    reply: node.DiskSmart,
    slow: true,
  }),
  nodeZfs: define({ method: 'GET', path: '/nodes/{node}/disks/zfs', reply: list(node.ZfsPool), slow: true }),
  nodeZfsPool: define({ method: 'GET', path: '/nodes/{node}/disks/zfs/{name}', reply: node.ZfsPoolStatus, slow: true }),
  nodeLvmThin: define({
    method: 'GET',
    path: '/nodes/{node}/disks/lvmthin',
    reply: list(node.ThinPool),
    slow: true,
  }),
  nodeTemplates: define({ method: 'GET', path: '/nodes/{node}/aplinfo', reply: list(node.ListedTemplate) }),
  /** PVE only lists VNets if `type` is given. `any_bridge` returns everything that a guest can be connected to. */
  nodeNetwork: define({
    method: 'GET',
    path: '/nodes/{node}/network',
    params: { type: { maybe: ['any_bridge'] } },
    reply: list(node.NetworkInterface),
  }),
  nodeCertificates: define({
    method: 'GET',
    path: '/nodes/{node}/certificates/info',
    reply: list(node.Certificate),
  }),
  nodeAptVersions: define({
    method: 'GET',
    path: '/nodes/{node}/apt/versions',
    reply: list(node.PackageVersion),
    slow: true,
  }),
  nodeAptRepositories: define({
    method: 'GET',
    path: '/nodes/{node}/apt/repositories',
    reply: node.Repositories,
    slow: true,
  }),
  nodeAptUpdates: define({
    method: 'GET',
    path: '/nodes/{node}/apt/update',
    reply: list(node.PackageUpdate),
    slow: true,
  }),
  /** The node downloads the changelog from the package's vendor. */
  nodeAptChangelog: define({
    method: 'GET',
    path: '/nodes/{node}/apt/changelog',
    params: { name: 'string', version: 'string?' },
    reply: text,
    slow: true,
  }),
  nodeUsb: define({ method: 'GET', path: '/nodes/{node}/hardware/usb', reply: list(node.UsbDevice) }),
  nodePci: define({
    method: 'GET',
    path: '/nodes/{node}/hardware/pci',
    /** By default PVE leaves out bridges, processors and memory controllers. */
    params: { 'pci-class-blacklist': 'string?' },
    reply: list(node.PciDevice),
  }),
  usbMappings: define({ method: 'GET', path: '/cluster/mapping/usb', params: onNode, reply: list(node.Mapping) }),
  dirMappings: define({ method: 'GET', path: '/cluster/mapping/dir', params: onNode, reply: list(node.Mapping) }),
  pciMappings: define({ method: 'GET', path: '/cluster/mapping/pci', params: onNode, reply: list(node.Mapping) }),
  nodeSubscription: define({ method: 'GET', path: '/nodes/{node}/subscription', reply: node.Subscription }),
  nodeJournal: define({
    method: 'GET',
    path: '/nodes/{node}/journal',
    params: {
      since: 'integer?',
      until: 'integer?',
      lastentries: 'integer?',
      startcursor: 'string?',
      endcursor: 'string?',
    },
    /** Log lines; the first and the last are cursors. */
    reply: list(text),
    slow: true,
    maxBytes: logBytes,
  }),
  /** The only call that filters by unit in all versions. `since` and `until` are in the node's time zone. */
  nodeSyslog: define({
    method: 'GET',
    path: '/nodes/{node}/syslog',
    params: { service: 'string?', since: 'string?', until: 'string?', start: 'integer?', limit: 'integer?' },
    reply: list(node.SyslogLine),
    slow: true,
    maxBytes: logBytes,
  }),
  nodeReplication: define({
    method: 'GET',
    path: '/nodes/{node}/replication',
    params: { guest: 'integer?' },
    reply: list(node.ReplicationJob),
  }),
  nodeRrd: define({
    method: 'GET',
    path: '/nodes/{node}/rrddata',
    // `decade` since 9.0
    params: { timeframe: ['hour', 'day', 'week', 'month', 'year', 'decade'], cf },
    reply: list(node.RrdPoint),
  }),
  nodeTasks: define({
    method: 'GET',
    path: '/nodes/{node}/tasks',
    params: {
      source: { maybe: ['archive', 'active', 'all'] },
      start: 'integer?',
      limit: 'integer?',
      since: 'integer?',
      until: 'integer?',
      vmid: 'integer?',
      typefilter: 'string?',
      userfilter: 'string?',
      statusfilter: 'list?',
      errors: 'boolean?',
    },
    reply: list(TaskRow),
  }),
  taskStatus: define({ method: 'GET', path: '/nodes/{node}/tasks/{upid}/status', reply: node.TaskStatus }),
  taskLog: define({
    method: 'GET',
    path: '/nodes/{node}/tasks/{upid}/log',
    params: { start: 'integer?', limit: 'integer?' },
    reply: node.TaskLog,
  }),
  taskStop: define({ method: 'DELETE', path: '/nodes/{node}/tasks/{upid}', reply: nothing }),
  nodeStorage: define({
    method: 'GET',
    path: '/nodes/{node}/storage',
    params: { enabled: 'boolean?', storage: 'string?', content: 'list?' },
    reply: list(node.NodeStorage),
    slow: true,
  }),
  storageConfig: define({ method: 'GET', path: '/storage', reply: list(node.StorageConfig) }),
  storageStatus: define({
    method: 'GET',
    path: '/nodes/{node}/storage/{storage}/status',
    reply: node.StorageStatus,
    slow: true,
  }),
  storageContent: define({
    method: 'GET',
    path: '/nodes/{node}/storage/{storage}/content',
    params: { content: 'string?', vmid: 'integer?' },
    reply: list(node.StorageVolume),
    slow: true,
    // 250 bytes for each volume; a large backup storage has tens of thousands.
    maxBytes: 8 * 1024 * 1024,
  }),
  /** Returns the backup retention rules that the node would apply to a storage. */
  backupDefaults: define({
    method: 'GET',
    path: '/nodes/{node}/vzdump/defaults',
    params: { storage: 'string?' },
    reply: node.BackupDefaults,
  }),
  /** Returns the guest configuration in a backup. PVE has to open the archive for this. */
  backupConfig: define({
    method: 'GET',
    path: '/nodes/{node}/vzdump/extractconfig',
    params: { volume: 'string' },
    reply: text,
    slow: true,
  }),
  /** Describes the virtual disk inside an image, not the image file. */
  storageVolume: define({
    method: 'GET',
    path: '/nodes/{node}/storage/{storage}/content/{volume}',
    reply: node.VolumeInfo,
    slow: true,
  }),
  storageImportMetadata: define({
    method: 'GET',
    path: '/nodes/{node}/storage/{storage}/import-metadata',
    params: { volume: 'string' },
    reply: node.ImportMetadata,
    slow: true,
    since: '8.2',
  }),
  storageRrd: define({
    method: 'GET',
    path: '/nodes/{node}/storage/{storage}/rrddata',
    params: { timeframe: ['hour', 'day', 'week', 'month', 'year'], cf },
    reply: list(node.RrdPoint),
  }),
  nodeTerminal: define({ method: 'POST', path: '/nodes/{node}/termproxy', reply: TerminalOffer }),
  nodeShell: define({
    method: 'POST',
    path: '/nodes/{node}/vncshell',
    params: { websocket: 'boolean' },
    reply: ConsoleOffer,
  }),
}
