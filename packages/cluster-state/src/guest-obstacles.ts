import type { GuestRow, QuorumStatus, StorageRow } from '@steward/contracts'
import { hasStorageFailed, storageVerdict } from '@steward/verdicts'

export type GuestDependencies = {
  /** The storages that PVE opens for a start, including those of ISO images. */
  storages: readonly string[]
  diskStorages: readonly string[]
  /** Those of `storages` that are not hidden from Steward, so that a missing row means a missing storage. */
  knownStorages: readonly string[]
  lacksBridge: boolean
}

type Context = {
  before: ReadonlyMap<string, GuestRow>
  storages: ReadonlyMap<string, StorageRow>
  quorum: Pick<QuorumStatus, 'state' | 'views'>
  failedToStart: ReadonlySet<string>
  dependenciesOf: ((guest: GuestRow) => GuestDependencies | null) | undefined
}
type Obstacle = GuestRow['obstacle']

/** Notes in each row what keeps a running guest from working, or a stopped one from starting. */
export function applyGuestObstacles(rows: Map<string, GuestRow>, context: Context): void {
  const faultyNodes = new Set([...context.storages.values()].flatMap(({ node, fault }) => (fault ? [node] : [])))
  const obstacleOf = (guest: GuestRow): Obstacle => {
    if (guest.template) return null
    if (guest.state === 'stopped') return obstacleToStart(guest, context)
    return guest.state === 'running' && faultyNodes.has(guest.node) ? obstacleToWork(guest, context) : null
  }
  for (const [id, row] of rows) {
    const obstacle = obstacleOf(row)
    if (obstacle !== row.obstacle) rows.set(id, { ...row, obstacle })
  }
}

function obstacleToWork(guest: GuestRow, { storages, before, dependenciesOf }: Context): Obstacle {
  const needs = dependenciesOf?.(guest)
  // After Steward's restart, configurations are read later than the lists.
  if (!needs) return before.get(guest.id)?.obstacle === 'storage-unusable' ? 'storage-unusable' : null
  const isAffected = needs.diskStorages
    .flatMap((name) => storages.get(`${guest.node}/${name}`) ?? [])
    // On a full pool, QEMU pauses a VM at its first failed write. A container runs on without any sign.
    .some((row) => hasStorageFailed(row) || (guest.kind === 'lxc' && storageVerdict(row).state === 'full'))
  return isAffected ? 'storage-unusable' : null
}

function obstacleToStart(guest: GuestRow, { storages, quorum, failedToStart, dependenciesOf }: Context): Obstacle {
  const isCutOff = quorum.views.some(({ node, quorate }) => node === guest.node && quorate === false)
  if (quorum.state === 'lost' || isCutOff) return 'no-quorum'
  const needs = dependenciesOf?.(guest)
  const rowOf = (name: string) => storages.get(`${guest.node}/${name}`)
  if (needs?.knownStorages.some((name) => !rowOf(name))) return 'storage-gone'
  if (needs?.storages.flatMap((name) => rowOf(name) ?? []).some(hasStorageFailed)) return 'storage-unusable'
  if (needs?.lacksBridge) return 'bridge-missing'
  return failedToStart.has(guest.id) ? 'start-failed' : null
}
