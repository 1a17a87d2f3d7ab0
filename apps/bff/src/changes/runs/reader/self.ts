import { hostname } from 'node:os'
import type { ClusterPoller } from '../../../pve/readers/cluster-poller.ts'

export type Self = { vmid: number | null; node: string | null }

/** The guest and node on which Steward itself runs. Outside a guest, the host name identifies the node. */
export function findSelf(poller: Pick<ClusterPoller, 'picture'>): Self {
  const { guests, nodes } = poller.picture()
  for (const { runsSteward, vmid, node } of guests.values()) if (runsSteward) return { vmid, node }
  const name = hostname().split('.')[0] ?? ''
  return { vmid: null, node: nodes.has(name) ? name : null }
}
