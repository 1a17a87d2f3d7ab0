import type { PassThroughEnvelope } from './replies/index.ts'

/**
 * The PVE calls that the browser may make through Steward with the user's own ticket: an allow-list of path templates.
 * `GET /api/clusters/:cluster/pve/<path>` returns `PassThroughReply`. The type of each reply is `ForwardedReply`
 * of `@steward/pve-format`. Query parameters that are not listed here are refused. No call reads
 * files, and the only dump is that of cloud-init, without its password.
 */
export const passThrough = {
  guestStatus: { path: '/nodes/{node}/{kind}/{vmid}/status/current' },
  guestConfig: { path: '/nodes/{node}/{kind}/{vmid}/config' },
  guestPending: { path: '/nodes/{node}/{kind}/{vmid}/pending' },
  cloudInitDump: { path: '/nodes/{node}/qemu/{vmid}/cloudinit/dump', query: ['type'] },
  /** Whether PVE supports an operation for the guest: `snapshot`, `clone`, `copy`. */
  guestFeature: { path: '/nodes/{node}/{kind}/{vmid}/feature', query: ['feature'] },
  guestSnapshots: { path: '/nodes/{node}/{kind}/{vmid}/snapshot' },
  guestHistory: { path: '/nodes/{node}/{kind}/{vmid}/rrddata', query: ['timeframe', 'cf'] },
  guestAgentNetwork: { path: '/nodes/{node}/qemu/{vmid}/agent/network-get-interfaces' },
  guestAgentOs: { path: '/nodes/{node}/qemu/{vmid}/agent/get-osinfo' },
  containerInterfaces: { path: '/nodes/{node}/lxc/{vmid}/interfaces' },
  guestTasks: {
    path: '/nodes/{node}/tasks',
    query: ['vmid', 'limit', 'start', 'source', 'errors', 'typefilter', 'since', 'until'],
  },
  nodeStatus: { path: '/nodes/{node}/status' },
  nodeConfig: { path: '/nodes/{node}/config' },
  nodeDns: { path: '/nodes/{node}/dns' },
  nodeHosts: { path: '/nodes/{node}/hosts' },
  nodeTime: { path: '/nodes/{node}/time' },
  nodeServices: { path: '/nodes/{node}/services' },
  nodeDisks: { path: '/nodes/{node}/disks/list', query: ['skipsmart'] },
  nodeTemplates: { path: '/nodes/{node}/aplinfo' },
  nodeNetwork: { path: '/nodes/{node}/network', query: ['type'] },
  nodeCertificates: { path: '/nodes/{node}/certificates/info' },
  nodePackages: { path: '/nodes/{node}/apt/versions' },
  nodeUsb: { path: '/nodes/{node}/hardware/usb' },
  nodePci: { path: '/nodes/{node}/hardware/pci' },
  usbMappings: { path: '/cluster/mapping/usb' },
  pciMappings: { path: '/cluster/mapping/pci' },
  nodeUpdates: { path: '/nodes/{node}/apt/update' },
  packageChangelog: { path: '/nodes/{node}/apt/changelog', query: ['name', 'version'] },
  nodeRepositories: { path: '/nodes/{node}/apt/repositories' },
  nodeSubscription: { path: '/nodes/{node}/subscription' },
  nodeHistory: { path: '/nodes/{node}/rrddata', query: ['timeframe', 'cf'] },
  storageContent: { path: '/nodes/{node}/storage/{storage}/content', query: ['content', 'vmid'] },
  importMetadata: { path: '/nodes/{node}/storage/{storage}/import-metadata', query: ['volume'] },
  storageStatus: { path: '/nodes/{node}/storage/{storage}/status' },
  storageHistory: { path: '/nodes/{node}/storage/{storage}/rrddata', query: ['timeframe', 'cf'] },
  storageConfig: { path: '/storage' },
  taskStatus: { path: '/nodes/{node}/tasks/{upid}/status' },
  taskLog: { path: '/nodes/{node}/tasks/{upid}/log', query: ['start', 'limit'] },
  haStatus: { path: '/cluster/ha/status/current' },
  haManager: { path: '/cluster/ha/status/manager_status' },
  clusterNodes: { path: '/cluster/config/nodes' },
  clusterTotem: { path: '/cluster/config/totem' },
  nextVmid: { path: '/cluster/nextid' },
  clusterOptions: { path: '/cluster/options' },
  pools: { path: '/pools' },
  replicationJobs: { path: '/cluster/replication' },
  replicationStatus: { path: '/nodes/{node}/replication' },
  backupJobs: { path: '/cluster/backup' },
} as const satisfies Record<string, { path: string; query?: readonly string[] }>

export type PassThroughName = keyof typeof passThrough

export type PassThroughReply<T = unknown> = Omit<PassThroughEnvelope, 'data'> & { data: T }
