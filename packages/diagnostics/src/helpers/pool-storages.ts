import type { Subject } from '../engine/define-rule.ts'
import { isMissing, type RuleInputs, type StorageConfig, type ThinPool } from '../engine/rule-input.ts'

type Input = Pick<RuleInputs, 'storages' | 'storageConfig'>

function storagesOn(
  node: string,
  { storages, storageConfig }: Input,
  isOnPool: (config: StorageConfig) => boolean,
): Subject[] {
  if (isMissing(storages) || isMissing(storageConfig)) return []
  const names = new Set(storageConfig.value.filter(isOnPool).map(({ storage }) => storage))
  return storages.value.flatMap((row): Subject[] =>
    row.node === node && names.has(row.storage) ? [{ kind: 'storage', id: row.id }] : [],
  )
}

/** The storages of a node that use this thin pool. */
export function storagesOnThinPool(
  node: string,
  { vg, lv }: ThinPool,
  pools: readonly ThinPool[],
  input: Input,
): Subject[] {
  const named = storagesOn(node, input, ({ vgname, thinpool }) => vgname === vg && thinpool === lv)
  if (named.length > 0 || isMissing(input.storages)) return named
  // Without the storage configuration, the match is only certain if the node has one thin pool and one thin storage.
  const thin = input.storages.value.filter((row) => row.node === node && row.kind === 'lvmthin')
  return pools.length === 1 && thin.length === 1 ? thin.map(({ id }): Subject => ({ kind: 'storage', id })) : []
}

/** The storages of a node on this ZFS pool: its datasets, and directories below its default mount point. */
export const storagesOnZfsPool = (node: string, name: string, input: Input): Subject[] =>
  storagesOn(node, input, ({ type, pool, path }) => {
    if (type === 'zfspool') return pool?.split('/')[0] === name
    // The installer puts the system on rpool, including the storage `local`.
    return type === 'dir' && (path?.split('/')[1] === name || (name === 'rpool' && path === '/var/lib/vz'))
  })
