import type { ZfsDataset } from '@steward/pve-format'
import type { PveReader } from '../pve-reader.ts'
import { readDatasets } from '../shared/zfs/datasets.ts'
import type { Inventory as Plain } from './inventory.ts'

export type Inventory = Plain & { zfs: readonly ZfsDataset[] }

export async function withPool(pve: PveReader, inventory: Plain): Promise<Inventory> {
  const { node, kind, settings } = inventory
  const of = kind === 'zfspool' ? settings['pool']?.split('/')[0] : undefined
  return { ...inventory, zfs: (of && (await readDatasets(pve, { node, of, withSnapshots: true }))) || [] }
}
