import type { TargetSettings } from '@steward/contracts'
import type { HistoryStore } from '../../data/store/tables/history.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { storageHistoryId } from '../../history/states/track-objects.ts'
import type { ClusterProblems } from './problem-filter.ts'
import type { MonitoringCoverage } from './pve-messages.ts'
import { homeAssistantMessagesOf, type MqttMessage } from './sensors.ts'

/** The problems of a cluster that may be reported; null while the cluster is read only for signed-in users. */
export function notifiableProblemsOf(cluster: Cluster): ClusterProblems | null {
  const { id, name } = cluster.record
  const outages = cluster.followIncidents()
  return outages && { id, name, ...outages, guests: cluster.sharedPoller()?.clusterState().guests ?? new Map() }
}

/** Which kinds of events the reading token lets Steward detect by itself. */
export function monitoringCoverageOf(cluster: Cluster | null): MonitoringCoverage | null {
  const poller = cluster?.sharedPoller()
  if (!poller) return null
  const { nodes, tasks } = poller.clusterState()
  return {
    readAt: poller.readAt(),
    nodes: new Set(nodes.keys()),
    tasks: tasks.values(),
    replicating: new Set(poller.gathered().inputs.nodeReplication.read.keys()),
  }
}

const freshSec = 90

/**
 * Sensor values for Home Assistant. Nothing is sent while the readings are old, so that the sensors become unavailable
 * there.
 */
export async function sensorMessagesOf(
  cluster: Cluster,
  choices: TargetSettings,
  { store, now }: { store: Pick<HistoryStore, 'comeAndGone'>; now: number },
): Promise<MqttMessage[]> {
  const { id, name } = cluster.record
  const { clusters } = choices.route
  const poller = cluster.sharedPoller()
  const isSelected = clusters.length === 0 || clusters.includes(id)
  if (!poller || !isSelected || now - (poller.readAt() ?? 0) > freshSec) return []
  // The history distinguishes removed guests from temporarily missing ones, also after a restart.
  const known = await store.comeAndGone(id, 0)
  const { guests, nodes, storages, quorum } = poller.clusterState()
  const there = new Set([
    ...[...guests.keys()].map((guest) => `guest/${guest}`),
    ...[...nodes.values()].flatMap(({ name: node, ghost }) => (ghost ? [] : [`node/${node}`])),
    ...[...storages.values()].map((storage) => `storage/${storageHistoryId(storage)}`),
  ])
  const gone = known.filter(({ kind, goneAt, subject }) => goneAt !== null && !there.has(`${kind}/${subject}`))
  return homeAssistantMessagesOf(
    {
      id,
      name,
      quorum: quorum.state,
      guests: [...guests.values()],
      gone: gone.map(({ kind, subject }) => ({ kind, id: subject })),
      nodes: [...nodes.values()],
      storages: [...storages.values()],
      findings: [...(cluster.sharedFindings()?.values() ?? [])],
    },
    choices,
  )
}
