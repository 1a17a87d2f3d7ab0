import type { ClusterReadings } from '@steward/cluster-state'

/** The readings of a cluster that has not answered yet. */
export const noReadings: ClusterReadings = {
  now: 1000,
  resources: null,
  status: null,
  tasks: null,
  ha: null,
  configNodes: null,
  qdevice: null,
  answers: [],
  nodeDetails: new Map(),
  guestConfigs: new Map(),
  reportedAddresses: new Map(),
}
