import { tolerantList, ignoredReply, text } from '../reply-schemas.ts'
import { Version } from '../schemas/access.ts'
import { TaskRow } from '../schemas/cluster.ts'
import { ConsoleTicket, TerminalTicket } from '../schemas/guest.ts'
import * as node from '../schemas/node.ts'
import { defineCall } from './define.ts'

const cf = { maybe: ['AVERAGE', 'MAX'] } as const

/** With `check-node`, PVE verifies the mappings against that node's devices. */
const onNode = { 'check-node': 'string?' } as const

const logBytes = 8 * 1024 * 1024

export const nodeCalls = {
  nodeStatus: defineCall({ method: 'GET', path: '/nodes/{node}/status', reply: node.NodeStatus }),
  nodeVersion: defineCall({ method: 'GET', path: '/nodes/{node}/version', reply: Version }),
  nodeTime: defineCall({ method: 'GET', path: '/nodes/{node}/time', reply: node.NodeTime }),
  /** Makes the node fetch the HTTP headers of a URL. */
  nodeQueryUrl: defineCall({
    method: 'GET',
    path: '/nodes/{node}/query-url-metadata',
    params: { url: 'string', 'verify-certificates': 'boolean?' },
    reply: node.UrlMetadata,
  }),
  nodeConfig: defineCall({ method: 'GET', path: '/nodes/{node}/config', reply: node.NodeConfig }),
  nodeDns: defineCall({ method: 'GET', path: '/nodes/{node}/dns', reply: node.NodeDns }),
  nodeHosts: defineCall({ method: 'GET', path: '/nodes/{node}/hosts', reply: node.NodeHosts }),
  nodeServices: defineCall({
    method: 'GET',
    path: '/nodes/{node}/services',
    reply: tolerantList(node.Service),
    slow: true,
  }),
  nodeServiceState: defineCall({
    method: 'GET',
    path: '/nodes/{node}/services/{service}/state',
    reply: node.Service,
  }),
  nodeDisks: defineCall({
    method: 'GET',
    path: '/nodes/{node}/disks/list',
    // Without skipsmart every disk is queried, which wakes sleeping ones.
    params: { skipsmart: 'boolean?' },
    reply: tolerantList(node.Disk),
    slow: true,
  }),
  nodeDiskSmart: defineCall({
    method: 'GET',
    path: '/nodes/{node}/disks/smart',
    params: { disk: 'string' },
    reply: node.DiskSmart,
    slow: true,
  }),
  nodeZfs: defineCall({
    method: 'GET',
    path: '/nodes/{node}/disks/zfs',
    reply: tolerantList(node.ZfsPool),
    slow: true,
  }),
  nodeZfsPool: defineCall({
    method: 'GET',
    path: '/nodes/{node}/disks/zfs/{name}',
    reply: node.ZfsPoolStatus,
    slow: true,
  }),
  nodeLvm: defineCall({ method: 'GET', path: '/nodes/{node}/disks/lvm', reply: node.VolumeGroups, slow: true }),
  nodeLvmThin: defineCall({
    method: 'GET',
    path: '/nodes/{node}/disks/lvmthin',
    reply: tolerantList(node.ThinPool),
    slow: true,
  }),
  nodeTemplates: defineCall({
    method: 'GET',
    path: '/nodes/{node}/aplinfo',
    reply: tolerantList(node.DownloadableTemplate),
  }),
  /** PVE only lists VNets if `type` is given. `any_bridge` returns everything that a guest can be connected to. */
  nodeNetwork: defineCall({
    method: 'GET',
    path: '/nodes/{node}/network',
    params: { type: { maybe: ['any_bridge'] } },
    reply: tolerantList(node.NetworkInterface),
  }),
  nodeCertificates: defineCall({
    method: 'GET',
    path: '/nodes/{node}/certificates/info',
    reply: tolerantList(node.Certificate),
  }),
  nodeAptVersions: defineCall({
    method: 'GET',
    path: '/nodes/{node}/apt/versions',
    reply: tolerantList(node.PackageVersion),
    slow: true,
  }),
  nodeAptRepositories: defineCall({
    method: 'GET',
    path: '/nodes/{node}/apt/repositories',
    reply: node.Repositories,
    slow: true,
  }),
  nodeAptUpdates: defineCall({
    method: 'GET',
    path: '/nodes/{node}/apt/update',
    reply: tolerantList(node.PackageUpdate),
    slow: true,
  }),
  /** The node downloads the changelog from the package's vendor. */
  nodeAptChangelog: defineCall({
    method: 'GET',
    path: '/nodes/{node}/apt/changelog',
    params: { name: 'string', version: 'string?' },
    reply: text,
    slow: true,
  }),
  nodeUsb: defineCall({ method: 'GET', path: '/nodes/{node}/hardware/usb', reply: tolerantList(node.UsbDevice) }),
  nodePci: defineCall({
    method: 'GET',
    path: '/nodes/{node}/hardware/pci',
    /** By default PVE leaves out bridges, processors and memory controllers. */
    params: { 'pci-class-blacklist': 'string?' },
    reply: tolerantList(node.PciDevice),
  }),
  usbMappings: defineCall({
    method: 'GET',
    path: '/cluster/mapping/usb',
    params: onNode,
    reply: tolerantList(node.Mapping),
  }),
  dirMappings: defineCall({
    method: 'GET',
    path: '/cluster/mapping/dir',
    params: onNode,
    reply: tolerantList(node.Mapping),
  }),
  pciMappings: defineCall({
    method: 'GET',
    path: '/cluster/mapping/pci',
    params: onNode,
    reply: tolerantList(node.Mapping),
  }),
  nodeSubscription: defineCall({ method: 'GET', path: '/nodes/{node}/subscription', reply: node.Subscription }),
  nodeJournal: defineCall({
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
    reply: tolerantList(text),
    slow: true,
    maxBytes: logBytes,
  }),
  /** The only call that filters by unit in all versions. `since` and `until` are in the node's time zone. */
  nodeSyslog: defineCall({
    method: 'GET',
    path: '/nodes/{node}/syslog',
    params: { service: 'string?', since: 'string?', until: 'string?', start: 'integer?', limit: 'integer?' },
    reply: tolerantList(node.SyslogLine),
    slow: true,
    maxBytes: logBytes,
  }),
  nodeReplication: defineCall({
    method: 'GET',
    path: '/nodes/{node}/replication',
    params: { guest: 'integer?' },
    reply: tolerantList(node.ReplicationJob),
  }),
  nodeRrd: defineCall({
    method: 'GET',
    path: '/nodes/{node}/rrddata',
    // `decade` since 9.0
    params: { timeframe: ['hour', 'day', 'week', 'month', 'year', 'decade'], cf },
    reply: tolerantList(node.RrdPoint),
  }),
  nodeTasks: defineCall({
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
    reply: tolerantList(TaskRow),
  }),
  taskStatus: defineCall({ method: 'GET', path: '/nodes/{node}/tasks/{upid}/status', reply: node.TaskStatus }),
  taskLog: defineCall({
    method: 'GET',
    path: '/nodes/{node}/tasks/{upid}/log',
    params: { start: 'integer?', limit: 'integer?' },
    reply: node.TaskLog,
  }),
  taskStop: defineCall({ method: 'DELETE', path: '/nodes/{node}/tasks/{upid}', reply: ignoredReply }),
  nodeStorage: defineCall({
    method: 'GET',
    path: '/nodes/{node}/storage',
    params: { enabled: 'boolean?', storage: 'string?', content: 'list?' },
    reply: tolerantList(node.NodeStorage),
    slow: true,
  }),
  storageConfig: defineCall({ method: 'GET', path: '/storage', reply: tolerantList(node.StorageConfig) }),
  storageStatus: defineCall({
    method: 'GET',
    path: '/nodes/{node}/storage/{storage}/status',
    reply: node.StorageStatus,
    slow: true,
  }),
  storageContent: defineCall({
    method: 'GET',
    path: '/nodes/{node}/storage/{storage}/content',
    params: { content: 'string?', vmid: 'integer?' },
    reply: tolerantList(node.StorageVolume),
    slow: true,
    // Up to 450 bytes for each volume; a large backup storage has hundreds of thousands.
    maxBytes: 'by-heap',
  }),
  /** Says which backups a prune would keep, without deleting any. */
  prunePreview: defineCall({
    method: 'GET',
    path: '/nodes/{node}/storage/{storage}/prunebackups',
    params: { 'prune-backups': 'string?', vmid: 'integer?' },
    reply: tolerantList(node.PruneMark),
    slow: true,
    maxBytes: 'by-heap',
  }),
  /** Returns the options in a node's vzdump.conf, with the retention rules that it would apply to a storage. */
  backupDefaults: defineCall({
    method: 'GET',
    path: '/nodes/{node}/vzdump/defaults',
    params: { storage: 'string?' },
    reply: node.BackupDefaults,
  }),
  /** Returns the guest configuration in a backup. PVE has to open the archive for this. */
  backupConfig: defineCall({
    method: 'GET',
    path: '/nodes/{node}/vzdump/extractconfig',
    params: { volume: 'string' },
    reply: text,
    slow: true,
  }),
  /** Describes the virtual disk inside an image, not the image file. */
  storageVolume: defineCall({
    method: 'GET',
    path: '/nodes/{node}/storage/{storage}/content/{volume}',
    reply: node.VolumeInfo,
    slow: true,
  }),
  storageImportMetadata: defineCall({
    method: 'GET',
    path: '/nodes/{node}/storage/{storage}/import-metadata',
    params: { volume: 'string' },
    reply: node.ImportMetadata,
    slow: true,
    since: '8.2',
  }),
  storageRrd: defineCall({
    method: 'GET',
    path: '/nodes/{node}/storage/{storage}/rrddata',
    params: { timeframe: ['hour', 'day', 'week', 'month', 'year'], cf },
    reply: tolerantList(node.RrdPoint),
  }),
  nodeTerminal: defineCall({ method: 'POST', path: '/nodes/{node}/termproxy', reply: TerminalTicket }),
  nodeShell: defineCall({
    method: 'POST',
    path: '/nodes/{node}/vncshell',
    params: { websocket: 'boolean' },
    reply: ConsoleTicket,
  }),
}
