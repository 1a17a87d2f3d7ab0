import type { NodeDisks } from '@steward/contracts'
import type { DiskLayout } from '@steward/verdicts/disks'
import { importableDisks } from './addable.ts'
import type { DiskUses } from './obstacles.ts'

export const storagesOnPool = ({ storages }: DiskLayout, name: string): string[] =>
  storages.flatMap(({ id, pool }) => (pool === name ? id : [])).toSorted()

/** PVE cannot see the name of a pool that is not imported, so it comes from a storage or from Steward's memory. */
export function missingPoolsOf(uses: DiskUses): NodeDisks['missingPools'] {
  const { layout, histories } = uses
  const names = new Set([
    ...layout.storages.flatMap(({ pool }) => pool ?? []),
    ...importableDisks(uses).flatMap(({ id }) => histories.get(id)?.pool ?? []),
  ])
  return [...names]
    .filter((name) => !layout.pools.some((pool) => pool.name === name))
    .toSorted()
    .map((name) => ({
      name,
      disks: [...histories].flatMap(([serial, { pool }]) => (pool === name ? serial : [])),
      storages: storagesOnPool(layout, name),
    }))
}
