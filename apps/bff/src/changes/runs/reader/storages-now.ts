import type { PveApi } from '@steward/pve-client'
import { usageRatio } from '@steward/pve-format'
import type { StorageWithUsage } from '@steward/runbooks'
import { isStorageActive, isStorageMeasured, hasStorageFailed, reportsNoSize } from '@steward/verdicts'
import type { StuckView } from '../../../health/problems/stuck.ts'
import type { ClusterPoller } from '../../../pve/readers/cluster-poller.ts'

type Sight = Pick<StuckView, 'view'> & { poller: Pick<ClusterPoller, 'clusterState'> }

/** PVE checks each storage for this answer, and a dead one delays it. */
const answersWithinMs = 8000

/** A node's storages as the user may see them. */
export async function readStoragesNow({ view, poller }: Sight, node: string, api: PveApi): Promise<StorageWithUsage[]> {
  const rows = [...poller.clusterState().storages.values()].filter(
    // Storages that PVE hides from the user are left out.
    (row) => row.node === node && view.access.row.storages(row) !== null,
  )
  // In the first minutes after a start the usage is not known yet, but a plan must check the free space.
  const isNew = ({ unknown }: (typeof rows)[number]) => unknown === 'not-read-yet'
  const lacksFigures = ({ unknown }: (typeof rows)[number]) => unknown === 'statistics-stalled'
  const isUnsure = rows.some(
    (row) => isNew(row) || (isStorageMeasured(row) && !row.unknown && row.free === null && !reportsNoSize(row)),
  )
  const usage = isUnsure ? await readUsage(api, node) : new Map<string, Usage>()
  return rows.map((row) => ({
    storage: row.storage,
    node,
    content: row.content,
    shared: row.shared,
    ...(usage.get(row.storage) ?? { free: row.free, filled: usageRatio(row) }),
    // A node without figures still has its storages. Asking it could hang, as its pvestatd does on a dead share.
    active: isStorageActive(row) || (isNew(row) ? usage.has(row.storage) : lacksFigures(row) && !hasStorageFailed(row)),
    kind: row.kind,
    ...(hasStorageFailed(row) && { hasFailed: true }),
    ...(row.zfsPool && { zfsPool: row.zfsPool.name }),
  }))
}

type Usage = { free: number | null; filled: number | null }

/** The usage of a node's storages right now; none if PVE does not answer in time. */
export async function readUsage(api: PveApi, node: string): Promise<Map<string, Usage>> {
  const answer = await api
    .call('nodeStorage', { node, enabled: true }, { timeoutMs: answersWithinMs })
    .catch(() => null)
  return new Map(
    answer?.data.flatMap(({ storage, active, avail: free, used = null, total: max = null }) =>
      active && free !== undefined
        ? [[storage, { free: max === 0 ? null : free, filled: usageRatio({ used, max, free }) }] as const]
        : [],
    ),
  )
}
