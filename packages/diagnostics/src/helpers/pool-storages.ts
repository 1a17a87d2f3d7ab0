import { hasThinPoolFailed } from '@steward/pve-format'
import type { Absence, ProblemSubject, RuleMatch } from '../engine/define-rule.ts'
import { isMissingInput, type RuleInputs, type StorageConfig, type ThinPool } from '../engine/rule-input.ts'
import { absenceAtUsage } from './usage-drop.ts'

type Input = Pick<RuleInputs, 'storages' | 'storageConfig'>

function storagesOn(
  node: string,
  { storages, storageConfig }: Input,
  isOnPool: (config: StorageConfig) => boolean,
): ProblemSubject[] {
  if (isMissingInput(storages) || isMissingInput(storageConfig)) return []
  const names = new Set(storageConfig.value.filter(isOnPool).map(({ storage }) => storage))
  return storages.value.flatMap((row): ProblemSubject[] =>
    row.node === node && names.has(row.storage) ? [{ kind: 'storage', id: row.id }] : [],
  )
}

/** The storages of a node that use this thin pool. */
export function storagesOnThinPool(
  node: string,
  { vg, lv }: ThinPool,
  pools: readonly ThinPool[],
  input: Input,
): ProblemSubject[] {
  const named = storagesOn(node, input, ({ vgname, thinpool }) => vgname === vg && thinpool === lv)
  if (named.length > 0 || isMissingInput(input.storages)) return named
  // Without the storage configuration, the match is only certain if the node has one thin pool and one thin storage.
  const thin = input.storages.value.filter((row) => row.node === node && row.kind === 'lvmthin')
  return pools.length === 1 && thin.length === 1 ? thin.map(({ id }): ProblemSubject => ({ kind: 'storage', id })) : []
}

/** LVM reports an inactive or failed pool as empty, and a pool often becomes inactive because it was full. */
export function thinPoolAbsence(
  {
    subject,
    params,
    inputs: { nodeThinPools },
  }: { subject: ProblemSubject; params?: RuleMatch['params']; inputs: RuleInputs },
  percentIn: (pool: ThinPool) => number | null,
): Absence {
  const [node = '', name] = subject.id.split('/')
  const pools = isMissingInput(nodeThinPools) ? undefined : nodeThinPools.read.get(node)?.value
  if (!pools) return 'unchecked'
  const pool = pools.find(({ vg, lv }) => `${vg}-${lv}` === name)
  return !pool
    ? 'obsolete'
    : pool.lv_state === '-' || hasThinPoolFailed(pool)
      ? 'unchecked'
      : absenceAtUsage(percentIn(pool), params)
}

/** Names the thin pool of a storage, as `vg/lv`. */
export function thinPoolParam(name: string, { storageConfig }: Input): { pool?: string } {
  const config = isMissingInput(storageConfig) ? undefined : storageConfig.value.find(({ storage }) => storage === name)
  return config?.thinpool ? { pool: `${config.vgname}/${config.thinpool}` } : {}
}

/** The storages of a node on this ZFS pool: its datasets, and the directories in them. */
export const storagesOnZfsPool = (node: string, name: string, storages: Input['storages']): ProblemSubject[] =>
  (isMissingInput(storages) ? [] : storages.value).flatMap((row): ProblemSubject[] =>
    row.node === node && row.zfsPool?.name === name ? [{ kind: 'storage', id: row.id }] : [],
  )

/** Names the storage that holds the most of a pool, on whose page space is freed. */
export function mainStorageParam(onPool: readonly ProblemSubject[], storages: Input['storages']): { storage?: string } {
  const rows = isMissingInput(storages) ? [] : storages.value.filter((row) => onPool.some(({ id }) => id === row.id))
  const [largest] = rows.toSorted((a, b) => (b.used ?? 0) - (a.used ?? 0))
  return largest ? { storage: largest.storage } : {}
}
