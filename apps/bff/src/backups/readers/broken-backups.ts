import type { StorageRow } from '@steward/contracts'
import type { BrokenBackup } from '@steward/diagnostics'
import type { ClusterState } from '@steward/cluster-state'
import { isStorageActive } from '@steward/verdicts'
import { hasPrivilegeAt } from '../../pve/permissions/visibility.ts'
import { NotReadableYetError } from '../../pve/readers/reading-store.ts'
import type { RoundContext, PollTarget } from '../../pve/readers/scheduler/round.ts'

/** Storages of Proxmox Backup Server by name, each with a row of a node that can use it, or null if none can. */
export function backupServers({ storages }: Pick<ClusterState, 'storages'>): Map<string, StorageRow | null> {
  const servers = new Map<string, StorageRow | null>()
  for (const row of storages.values())
    if (row.kind === 'pbs' && !servers.get(row.storage)) servers.set(row.storage, isStorageActive(row) ? row : null)
  return servers
}

/** A storage becomes due at once when a user signs in who may see its backups. */
export const backupServerTargets = ({ clusterState, backupViewerOf }: RoundContext): PollTarget[] =>
  [...backupServers(clusterState)].flatMap(([storage, row]) => {
    if (!row) return []
    return backupViewerOf(storage) ? [{ id: storage, due: 'seen' }] : [{ id: storage }]
  })

/**
 * PVE silently leaves out backups that the account may not see (pve-storage: src/PVE/Storage.pm, check_volume_access),
 * so an empty list would look like one without failures.
 */
export async function listAllBackups({ node, storage }: StorageRow, context: RoundContext) {
  const { api, backupViewerOf, gathered, signal } = context
  const seer = backupViewerOf(storage)
  const permissions = seer ? null : (await api.call('accessPermissions', {}, { signal })).data
  if (permissions && !hasPrivilegeAt(permissions, `/storage/${storage}`, 'Datastore.Allocate'))
    throw new NotReadableYetError(
      `waits until somebody with Datastore.Allocate on ${storage} is signed in, or for the token for backups`,
    )
  if (permissions) gathered.listedByReader.add(storage)
  return (await (seer ?? api).call('storageContent', { node, storage, content: 'backup' }, { signal })).data
}

/** Keeps only the damaged backups of a long list. */
export async function readBrokenBackups(storage: string, context: RoundContext) {
  const row = backupServers(context.clusterState).get(storage)
  if (!row) return []
  return (await listAllBackups(row, context)).flatMap(({ volid, vmid, ctime, verification }): BrokenBackup[] =>
    verification?.state === 'failed' ? [{ volid, vmid: vmid ?? null, takenAt: ctime ?? null }] : [],
  )
}
