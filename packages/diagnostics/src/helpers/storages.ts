import type { SteadyGuest, StorageRow } from '@steward/contracts'
import type { Subject } from '../engine/define-rule.ts'
import { isMissing, type ByKey, type GuestConfig, type RuleInputs, type Read } from '../engine/rule-input.ts'
import { dataDisksOf } from './guest-config.ts'

/** A shared storage is the same on all nodes, a local one belongs to its node. */
export const storageId = (row: StorageRow) => (row.shared ? row.storage : row.id)

export const storageSubject = (row: StorageRow, within?: string): Subject => ({
  kind: 'storage',
  id: within === undefined ? storageId(row) : `${storageId(row)}/${within}`,
})
export const storageParams = (row: StorageRow) => ({ storage: row.storage, node: row.node })

/** Each storage once, from the first node (by name) with usage data for it. */
export function oncePerStorage(rows: readonly StorageRow[]): StorageRow[] {
  const chosen = new Map<string, StorageRow>()
  for (const row of rows.toSorted((a, b) => a.id.localeCompare(b.id))) {
    const before = chosen.get(storageId(row))
    if (before === undefined || (before.used === null && row.used !== null)) chosen.set(storageId(row), row)
  }
  return [...chosen.values()]
}

/** Guests on the storage's node whose configuration, if it was read, has a disk on it. */
export function usersOf(
  row: StorageRow,
  guests: Read<readonly SteadyGuest[]>,
  configs: ByKey<GuestConfig>,
): readonly SteadyGuest[] {
  return guests.value.filter((guest) => {
    const config = configs.read.get(guest.id)
    return (
      guest.node === row.node &&
      config !== undefined &&
      dataDisksOf(config.value).some((disk) => disk.storage === row.storage)
    )
  })
}

/** Whether a storage blocks its node, if that was checked. */
export const hungIn =
  (pvestatd: RuleInputs['pvestatd']) =>
  ({ node, storage }: StorageRow): boolean =>
    !isMissing(pvestatd) && pvestatd.value.some((one) => one.node === node && one.waitsFor.includes(storage))
