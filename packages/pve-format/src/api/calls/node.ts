import { tolerantList, ignoredReply, text } from '../reply-schemas.ts'
import { TaskRow } from '../schemas/cluster.ts'
import { ConsoleTicket, TerminalTicket } from '../schemas/guest.ts'
import * as node from '../schemas/node.ts'
import { get, post, remove, read } from './define.ts'

const cf = { maybe: ['AVERAGE', 'MAX'] } as const

/** With `check-node`, PVE verifies the mappings against that node's devices. */
const onNode = { 'check-node': 'string?' } as const

const logBytes = 8 * 1024 * 1024

export const nodeCalls = {
  nodeStatus: get('/nodes/{node}/status', node.NodeStatus),
  nodeVersion: read('/nodes/{node}/version'),
  nodeDns: read('/nodes/{node}/dns'),
  nodeHosts: read('/nodes/{node}/hosts'),
  /** `localtime` is `time` plus the time zone's offset. */
  nodeTime: read('/nodes/{node}/time'),
  /** Makes the node fetch the HTTP headers of a URL. */
  nodeQueryUrl: read('/nodes/{node}/query-url-metadata', {
    params: { url: 'string', 'verify-certificates': 'boolean?' },
  }),
  nodeConfig: read('/nodes/{node}/config'),
  nodeServices: get('/nodes/{node}/services', tolerantList(node.Service), { slow: true }),
  nodeServiceState: get('/nodes/{node}/services/{service}/state', node.Service),
  nodeDisks: get('/nodes/{node}/disks/list', tolerantList(node.Disk), {
    // Without skipsmart every disk is queried, which wakes sleeping ones.
    params: { skipsmart: 'boolean?', 'include-partitions': 'boolean?' },
    slow: true,
  }),
  nodeDiskSmart: get('/nodes/{node}/disks/smart', node.DiskSmart, { params: { disk: 'string' }, slow: true }),
  nodeZfs: get('/nodes/{node}/disks/zfs', tolerantList(node.ZfsPool), { slow: true }),
  nodeZfsPool: get('/nodes/{node}/disks/zfs/{name}', node.ZfsPoolStatus, { slow: true }),
  nodeLvm: get('/nodes/{node}/disks/lvm', node.VolumeGroups, { slow: true }),
  nodeLvmThin: get('/nodes/{node}/disks/lvmthin', tolerantList(node.ThinPool), { slow: true }),
  nodeMountUnits: get('/nodes/{node}/disks/directory', tolerantList(node.MountUnit)),
  nodeTemplates: get('/nodes/{node}/aplinfo', tolerantList(node.DownloadableTemplate)),
  /** PVE only lists VNets if `type` is given. `any_bridge` returns everything that a guest can be connected to. */
  nodeNetwork: get('/nodes/{node}/network', tolerantList(node.NetworkInterface), {
    params: { type: { maybe: ['any_bridge'] } },
  }),
  nodeCertificates: get('/nodes/{node}/certificates/info', tolerantList(node.Certificate)),
  nodeAptVersions: get('/nodes/{node}/apt/versions', tolerantList(node.PackageVersion), { slow: true }),
  nodeAptRepositories: get('/nodes/{node}/apt/repositories', node.Repositories, { slow: true }),
  nodeAptUpdates: get('/nodes/{node}/apt/update', tolerantList(node.PackageUpdate), { slow: true }),
  /** The node downloads the changelog from the package's vendor. */
  nodeAptChangelog: read('/nodes/{node}/apt/changelog', {
    params: { name: 'string', version: 'string?' },
    slow: true,
  }),
  nodeUsb: get('/nodes/{node}/hardware/usb', tolerantList(node.UsbDevice)),
  nodePci: get('/nodes/{node}/hardware/pci', tolerantList(node.PciDevice), {
    params: { 'pci-class-blacklist': 'string?' },
  }),
  usbMappings: get('/cluster/mapping/usb', tolerantList(node.Mapping), { params: onNode }),
  dirMappings: get('/cluster/mapping/dir', tolerantList(node.Mapping), { params: onNode }),
  pciMappings: get('/cluster/mapping/pci', tolerantList(node.Mapping), { params: onNode }),
  /** Runs dozens of commands, some of which ask every storage. */
  nodeReport: read('/nodes/{node}/report', { slow: true, maxBytes: 'by-heap' }),
  nodeSubscription: get('/nodes/{node}/subscription', node.Subscription),
  nodeJournal: get('/nodes/{node}/journal', tolerantList(text), {
    params: {
      since: 'integer?',
      until: 'integer?',
      lastentries: 'integer?',
      startcursor: 'string?',
      endcursor: 'string?',
    },
    slow: true,
    maxBytes: logBytes,
  }),
  /** The only call that filters by unit in all versions. `since` and `until` are in the node's time zone. */
  nodeSyslog: read('/nodes/{node}/syslog', {
    params: { service: 'string?', since: 'string?', until: 'string?', start: 'integer?', limit: 'integer?' },
    slow: true,
    maxBytes: logBytes,
  }),
  nodeReplication: get('/nodes/{node}/replication', tolerantList(node.ReplicationJob), {
    params: { guest: 'integer?' },
  }),
  nodeRrd: get('/nodes/{node}/rrddata', tolerantList(node.RrdPoint), {
    // `decade` since 9.0
    params: { timeframe: ['hour', 'day', 'week', 'month', 'year', 'decade'], cf },
  }),
  nodeTasks: get('/nodes/{node}/tasks', tolerantList(TaskRow), {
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
  }),
  taskStatus: get('/nodes/{node}/tasks/{upid}/status', node.TaskStatus),
  taskLog: read('/nodes/{node}/tasks/{upid}/log', { params: { start: 'integer?', limit: 'integer?' } }),
  taskStop: remove('/nodes/{node}/tasks/{upid}', ignoredReply),
  nodeStorage: get('/nodes/{node}/storage', tolerantList(node.NodeStorage), {
    params: { enabled: 'boolean?', storage: 'string?', content: 'list?' },
    slow: true,
  }),
  storageConfig: get('/storage', tolerantList(node.StorageConfig)),
  storageStatus: get('/nodes/{node}/storage/{storage}/status', node.StorageStatus, { slow: true }),
  storageContent: get('/nodes/{node}/storage/{storage}/content', tolerantList(node.StorageVolume), {
    params: { content: 'string?', vmid: 'integer?' },
    slow: true,
    // Up to 450 bytes for each volume; a large backup storage has hundreds of thousands.
    maxBytes: 'by-heap',
  }),
  /** Marks each backup as keep, remove, protected or renamed, without deleting any. */
  prunePreview: read('/nodes/{node}/storage/{storage}/prunebackups', {
    params: { 'prune-backups': 'string?', vmid: 'integer?' },
    slow: true,
    maxBytes: 'by-heap',
  }),
  /** Returns the options in a node's vzdump.conf, with the retention rules that it would apply to a storage. */
  backupDefaults: get('/nodes/{node}/vzdump/defaults', node.BackupDefaults, { params: { storage: 'string?' } }),
  /** Returns the guest configuration in a backup. PVE has to open the archive for this. */
  backupConfig: read('/nodes/{node}/vzdump/extractconfig', { params: { volume: 'string' }, slow: true }),
  /** Describes the virtual disk inside an image, not the image file. */
  storageVolume: get('/nodes/{node}/storage/{storage}/content/{volume}', node.VolumeInfo, { slow: true }),
  storageImportMetadata: get('/nodes/{node}/storage/{storage}/import-metadata', node.ImportMetadata, {
    params: { volume: 'string' },
    slow: true,
    since: '8.2',
  }),
  storageRrd: get('/nodes/{node}/storage/{storage}/rrddata', tolerantList(node.RrdPoint), {
    params: { timeframe: ['hour', 'day', 'week', 'month', 'year'], cf },
  }),
  nodeTerminal: post('/nodes/{node}/termproxy', TerminalTicket),
  nodeShell: post('/nodes/{node}/vncshell', ConsoleTicket, { params: { websocket: 'boolean' } }),
}
