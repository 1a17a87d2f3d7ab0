import type { PveReader, StorageConfigNow, ThinPoolNow } from '../pve-reader.ts'

export const findThinPool = async (pve: PveReader, node: string, pool: string): Promise<ThinPoolNow | null> =>
  (await pve.space.thinPools(node)).find(({ name }) => name === pool) ?? null

/** The `vg/lv` of a storage; null unless it is a thin pool. */
export const thinPoolNameOf = ({ type, vgname, thinpool }: StorageConfigNow['settings']): string | null =>
  type === 'lvmthin' ? `${vgname}/${thinpool}` : null

export const usedShareOf = ({ size, used }: ThinPoolNow['data']): number => (size === 0 ? 0 : used / size)
