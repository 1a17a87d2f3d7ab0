import type { StorageRow } from '@steward/contracts'
import type { StorageEvidence } from '@steward/cluster-state'
import type { ThinPool, ZfsPoolStatus } from '@steward/diagnostics'
import { hasThinPoolFailed, isImportError, parseZfsScan, usageRatio } from '@steward/pve-format'
import { isStorageOn, zfsPoolOf } from '@steward/verdicts/disks'
import { clusterWideKey } from '../reading-store.ts'
import type { RoundResults } from '../round-results.ts'
import type { PollTarget, RoundContext } from '../scheduler/round.ts'
import { readableNodes } from '../sources/pvestatd.ts'

const hasZfsFailed = ({ health }: { health: string | null }): boolean =>
  ['FAULTED', 'UNAVAIL', 'SUSPENDED'].includes(health ?? '')
const metadataRatio = ({ metadata_used: used = 0, metadata_size: size }: ThinPool): number => (size ? used / size : 0)

export function storageEvidenceOf(row: StorageRow, gathered: RoundResults): StorageEvidence {
  const stalled = gathered.inputs.pvestatd.read.get(clusterWideKey)?.value ?? []
  const zfsPool = zfsPoolOfRow(row, gathered)
  return {
    zfsPool,
    error: gathered.storageChecks.errorOf(row.id),
    hangs: stalled.some(({ node, waitsFor }) => node === row.node && waitsFor.includes(row.storage)),
    pool: zfsPool && hasZfsFailed(zfsPool) ? 'pool-failed' : thinPoolFaultOf(row, gathered),
  }
}

function zfsPoolOfRow(row: StorageRow, { inputs, storageChecks }: RoundResults): StorageEvidence['zfsPool'] {
  if (row.kind !== 'zfspool' && row.kind !== 'dir') return null
  const pools = inputs.nodeZfs.read.get(row.node)?.value
  const storages = inputs.storageConfig.read.get(clusterWideKey)?.value.filter((other) => isStorageOn(other, row.node))
  const config = storages?.find(({ storage }) => storage === row.storage)
  if (!storages || !config) return undefined
  const name = zfsPoolOf(config, {
    pools: (pools ?? []).map((pool) => pool.name),
    storages,
    mounts: inputs.nodeLayout.read.get(row.node)?.value.report?.mounts ?? null,
    former: row.zfsPool?.name,
  })
  // PVE's refusal needs no list, which is read late after a start.
  if (!pools) return name !== null && isImportError(storageChecks.errorOf(row.id)) ? { name, health: null } : undefined
  return name === null ? null : { name, health: pools.find((pool) => pool.name === name)?.health ?? null }
}

function thinPoolFaultOf(row: StorageRow, { inputs, storageChecks }: RoundResults): StorageEvidence['pool'] {
  if (row.kind !== 'lvmthin') return undefined
  const config = inputs.storageConfig.read.get(clusterWideKey)?.value.find(({ storage }) => storage === row.storage)
  const pools = inputs.nodeThinPools.read.get(row.node)?.value
  const pool = pools?.find(({ vg, lv }) => vg === config?.vgname && lv === config.thinpool)
  if (pool && hasThinPoolFailed(pool)) return 'pool-failed'
  if (pool && metadataRatio(pool) >= 1) return 'metadata-full'
  if (storageChecks.isExhausted(row.id)) return 'data-full'
  return pool?.lv_state === '-' ? 'pool-inactive' : undefined
}

/** Below this usage, no rule can report a pool. */
const leastReportedPercent = 50
const criticalMetadataRatio = 0.95
const recheckSec = 60

/**
 * Pools are read rarely, so they are also due when the state or usage of a storage on them changes. A fault that PVE's
 * list does not show is read every minute until it is repaired.
 */
const poolTargets =
  (kind: string, hasFault: (node: string, inputs: RoundResults['inputs']) => boolean | undefined) =>
  (context: RoundContext): PollTarget[] => {
    const rows = [...context.clusterState.storages.values()].filter((row) => row.kind === kind)
    return readableNodes(context).map((node) => {
      if (hasFault(node, context.gathered.inputs))
        return { id: node, due: `fault ${Math.floor(context.nowSec() / recheckSec)}` }
      const levels = rows.flatMap((row) => {
        const percent = Math.floor((usageRatio({ ...row, free: null }) ?? 0) * 100)
        // A thin pool that has failed is listed as empty.
        const level = row.used === 0 ? 0 : Math.max(percent, leastReportedPercent - 1)
        return row.node === node ? `${row.state} ${level}` : []
      })
      return { id: node, due: levels.toSorted().join() }
    })
  }

export const thinPoolTargets = poolTargets('lvmthin', (node, { nodeThinPools }) =>
  nodeThinPools.read
    .get(node)
    ?.value.some((pool) => hasThinPoolFailed(pool) || metadataRatio(pool) >= criticalMetadataRatio),
)

function isScanning({ scan }: ZfsPoolStatus): boolean {
  const parsed = parseZfsScan(scan)
  return parsed !== 'never' && parsed?.state === 'running'
}

export const zfsPoolTargets = poolTargets('zfspool', (node, { nodeZfs }) =>
  nodeZfs.read.get(node)?.value.some((pool) => hasZfsFailed(pool) || isScanning(pool)),
)

/** Only the configuration says where a storage lies, so it is due when somebody has added one in PVE. */
export function storageConfigTargets({ clusterState, gathered }: RoundContext): PollTarget[] {
  const known = gathered.inputs.storageConfig.read.get(clusterWideKey)?.value
  const added = [...clusterState.storages.values()].find((row) =>
    known?.every(({ storage }) => storage !== row.storage),
  )
  return [{ id: clusterWideKey, ...(added && { due: `added ${added.storage}` }) }]
}
