import type { PveResource } from '@steward/pve-format'
import { buildClusterState, emptyClusterState, type ClusterReadings } from '../build-state.ts'
import type { ClusterState } from '../cluster-state.ts'

export const guestResource = (vmid: number, values: Partial<PveResource> = {}): PveResource => ({
  id: `qemu/${vmid}`,
  type: 'qemu',
  vmid,
  node: 'alder',
  name: `guest-${vmid}`,
  status: 'running',
  uptime: 100,
  cpu: 0.03,
  maxcpu: 2,
  mem: 1e9,
  maxmem: 4e9,
  netin: 0,
  netout: 0,
  diskread: 0,
  diskwrite: 0,
  template: 0,
  ...values,
})
export const nodeResource = (name: string, values: Partial<PveResource> = {}): PveResource => ({
  id: `node/${name}`,
  type: 'node',
  node: name,
  status: 'online',
  uptime: 5000,
  cpu: 0.1,
  maxcpu: 8,
  mem: 8e9,
  maxmem: 32e9,
  disk: 1e10,
  maxdisk: 1e11,
  ...values,
})
export const memberStatusRow = (name: string, online: 0 | 1) => ({
  type: 'node',
  name,
  online,
  nodeid: 1,
  ip: '10.0.0.1',
})
export const clusterStatusRow = { type: 'cluster', name: 'lab', quorate: 1 }

const readings = (values: Partial<ClusterReadings>): ClusterReadings => ({
  now: 10_000,
  resources: [],
  status: [clusterStatusRow, memberStatusRow('alder', 1)],
  tasks: [],
  ha: null,
  configNodes: null,
  qdevice: null,
  answers: [],
  nodeDetails: new Map(),
  guestConfigs: new Map(),
  reportedAddresses: new Map(),
  ...values,
})
export const buildTestState = (values: Partial<ClusterReadings>, before: ClusterState = emptyClusterState) =>
  buildClusterState(readings(values), before)
