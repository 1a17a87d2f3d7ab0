import { hostname } from 'node:os'
import type { ClusterPoller } from '../../../pve/readers/cluster-poller.ts'

export type OwnLocation = { vmid: number | null; node: string | null }

/** The guest and node on which Steward itself runs. Outside a guest, the host name identifies the node. */
export function findOwnLocation(poller: Pick<ClusterPoller, 'clusterState'>): OwnLocation {
  const { guests, nodes } = poller.clusterState()
  for (const { runsSteward, vmid, node } of guests.values()) if (runsSteward) return { vmid, node }
  const name = hostname().split('.')[0] ?? ''
  return { vmid: null, node: nodes.has(name) ? name : null }
}
