import { hostname } from 'node:os'
import { rollbackTaskTypes, type ClusterTasks } from '../data/own-data/rollback-detector.ts'
import type { ClusterPoller } from '../pve/readers/cluster-poller.ts'
import type { Cluster } from './cluster.ts'

export type OwnLocation = { vmid: number | null; node: string | null }

/** The guest and node on which Steward itself runs. Outside a guest, the host name identifies the node. */
export function findOwnLocation(poller: Pick<ClusterPoller, 'clusterState'>): OwnLocation {
  const { guests, nodes } = poller.clusterState()
  for (const { runsSteward, vmid, node } of guests.values()) if (runsSteward) return { vmid, node }
  const name = hostname().split('.')[0] ?? ''
  return { vmid: null, node: nodes.has(name) ? name : null }
}

/** The VMID of the container that Steward runs in, if it belongs to one of these clusters. */
export function findOwnContainer(clusters: readonly Cluster[]): number | null {
  for (const poller of clusters.flatMap((cluster) => cluster.sharedPoller() ?? [])) {
    const { vmid } = findOwnLocation(poller)
    if (poller.clusterState().guests.get(String(vmid))?.kind === 'lxc') return vmid
  }
  return null
}

/** The tasks among which a rollback of Steward's own guest would appear. */
export function rollbackEvidence(cluster: Cluster): { read: ClusterTasks | null; isComplete: boolean } {
  const poller = cluster.sharedPoller()
  if (!poller?.status().parts.some(({ part, readAt }) => part === 'tasks' && readAt !== null))
    return { read: null, isComplete: !poller }
  const state = poller.clusterState()
  const tasks = [...state.tasks.values()]
  // Steward recognises its own guest by the configuration.
  const isUnread = (id: string) =>
    state.guests.get(id)?.state === 'running' && !poller.gathered().inputs.guestConfigs.read.has(id)
  return {
    read: { id: cluster.record.id, tasks, ownVmid: findOwnLocation(poller).vmid },
    isComplete: !tasks.some(({ type, subject }) => rollbackTaskTypes.has(type) && isUnread(subject ?? '')),
  }
}
