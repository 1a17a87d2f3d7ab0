import type { GuestRow, LostGuest, NodeLoss, StorageRow } from '@steward/contracts'
import type { PveApi } from '@steward/pve-client'
import { isStorageActive, isRestorable, reachOf } from '@steward/verdicts'
import type { ConfiguredDisk, ReplicaNow, RenumberedGuest } from '@steward/runbooks'
import { diskAccessOn } from '@steward/verdicts'
import { disksOfConfig, createWasRunningLookup, readNodeLiveness, readReplicas } from '../runs/reader/offline-nodes.ts'
import { readGuestConfigSummaries } from '../../backups/readers/job-volumes.ts'
import type { StoredConnection } from '../../data/store/tables/connections.ts'
import type { ClusterView } from '../../clusters/views.ts'
import { lastKnownConfig } from '../../pve/readers/round-results.ts'
import { type BackupListing, readBackups } from '../../backups/catalog/list-backups.ts'

type RequestOptions = {
  clusterView: ClusterView
  api: PveApi
  node: string
  endpoints: StoredConnection['endpoints']
  renumbered: readonly RenumberedGuest[]
}
type Backup = NonNullable<LostGuest['backup']>

/**
 * Collects what can still be recovered from an unresponsive node. Its guests' configurations are in the cluster file
 * system, and their disks may be visible to other nodes. This is a forecast: each run checks again.
 */
export async function readNodeRecoveryOptions({
  clusterView,
  api,
  node,
  endpoints,
  renumbered,
}: RequestOptions): Promise<NodeLoss> {
  const { poller, view } = clusterView
  const clusterState = poller.clusterState()
  const ran = createWasRunningLookup(poller)
  const seen = [...clusterState.guests.values()].flatMap((row) =>
    row.node === node ? (view.access.row.guests(row) ?? []) : [],
  )
  const others = [...clusterState.nodes.values()].filter(
    (candidate) => reachOf(candidate).isMember && candidate.name !== node,
  )
  // A node in HA's maintenance mode is better than none: it may be the only one left to repair the cluster from.
  const alive = (others.every(({ maintenance }) => maintenance) ? others : others.filter((other) => !other.maintenance))
    .toSorted((a, b) => free(b) - free(a))
    .map(({ name }) => name)
  const storages = [...clusterState.storages.values()].filter(isStorageActive)
  const [life, filed, replicas, backups] = await Promise.all([
    readNodeLiveness(api, node, clusterState.quorum.views, endpoints),
    readGuestConfigSummaries(api),
    readReplicas(api, clusterView),
    readBackups({
      api,
      storages,
      access: clusterView.view.access,
      alive,
      renumbered,
      catalog: poller.gathered().backups,
    }),
  ])
  const { state } = clusterState.quorum
  const answer = clusterState.quorum.views.find((candidate) => candidate.node === node)?.notAsked
  return {
    life,
    ...(answer === 'no-file-system' && { stopped: 'pve-cluster' }),
    ...(answer === 'no-daemon' && { stopped: 'pvedaemon' }),
    since: clusterState.nodes.get(node)?.downSince ?? null,
    quorate: state === 'unknown' ? null : state !== 'lost',
    unread: backups.unread,
    alive,
    guests: seen
      .toSorted((a, b) => a.vmid - b.vmid)
      .map((row) => {
        const config = lastKnownConfig(poller.gathered(), row.id)
        const { name = null, disks } = filed.get(row.vmid) ?? {}
        const own = disks ?? (config ? disksOfConfig(config).filter(({ cdrom }) => !cdrom) : null)
        return lostGuest(
          { ...row, name: row.name ?? name },
          {
            disks: own,
            ran: ran(row.id),
            alive,
            storages,
            replicas: replicas.get(row.vmid) ?? [],
            backup: newestOf(backups, row.vmid),
          },
        )
      }),
  }
}

/** The list starts with the newest backup. Like the restore, this takes a damaged one only if there is no other. */
function newestOf({ rows }: BackupListing, vmid: number): Backup | null {
  const own = rows.filter((backup) => backup.vmid === vmid)
  const found = own.find((backup) => isRestorable(backup)) ?? own.find(({ isUnfinished }) => !isUnfinished)
  if (!found) return null
  const { node, storage, takenAt, volid, formerVmid } = found
  return { node, storage, takenAt, ...(formerVmid !== undefined && { archive: volid }) }
}

const free = ({ memory, memoryMax }: { memory: number | null; memoryMax: number | null }): number =>
  memory === null || memoryMax === null ? 0 : memoryMax - memory

type About = {
  disks: readonly ConfiguredDisk[] | null
  ran: boolean | null
  alive: readonly string[]
  storages: readonly StorageRow[]
  replicas: readonly ReplicaNow[]
  backup: Backup | null
}

function lostGuest(row: GuestRow, { disks, ran, alive, storages, replicas, backup }: About): LostGuest {
  const storageOf = ({ volid }: ConfiguredDisk) => volid.split(':')[0] ?? ''
  const isShared = (disk: ConfiguredDisk) =>
    storages.some((storage) => storage.storage === storageOf(disk) && storage.shared)
  const local = disks?.filter((disk) => !isShared(disk)) ?? null
  const targets = alive.flatMap((node): LostGuest['targets'] => {
    const replica = replicas.find(({ target }) => target === node)
    const there = { storages: storages.filter((storage) => storage.node === node), hasReplica: replica !== undefined }
    const access = disks?.map((disk) => diskAccessOn(there, storageOf(disk)))
    if (!access || access.includes('local') || access.includes('no-storage')) return []
    return [{ node, replica: replica && access.includes('replica') ? { syncedAt: replica.syncedAt } : null }]
  })
  return {
    id: row.id,
    vmid: row.vmid,
    name: row.name,
    kind: row.kind,
    template: row.template,
    ran,
    ha: row.ha,
    targets,
    local: local?.map(({ volid }) => volid) ?? null,
    backup,
  }
}
