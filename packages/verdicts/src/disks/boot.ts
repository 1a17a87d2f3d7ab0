import { disksOf } from './carrier.ts'
import { isBootPartition, type PhysicalDisk } from './devices.ts'
import type { DiskLayout } from './layout.ts'
import type { Pool } from './pools.ts'

/** `unregistered`: it has an EFI partition, but gets no kernels. */
export type BootAbility = 'boots' | 'no-partition' | 'unregistered' | 'unknown'

export function bootAbilityOf({ report, links }: DiskLayout, { id, partitions }: PhysicalDisk): BootAbility {
  if (!partitions.some(isBootPartition)) return 'no-partition'
  if (!report?.boot || !report.efiDisks.includes(id)) return 'unknown'
  const registered = report.boot.partitions.flatMap(({ uuid, loaders }) =>
    loaders.length > 0 ? (links[`/dev/disk/by-uuid/${uuid}`]?.disk ?? []) : [],
  )
  return registered.includes(id) ? 'boots' : registered.length === 0 ? 'unknown' : 'unregistered'
}

export const rootPoolOf = ({ pools, root }: DiskLayout): Pool | undefined =>
  pools.find(({ carrier }) => carrier === root)

/** The one disk without which the node does not start, although its root pool would survive. */
export function onlyBootableDisk(layout: DiskLayout): PhysicalDisk | null {
  const { root, disks } = layout
  const members = disks.filter(({ id }) => disksOf(root).includes(id))
  const [only, second] = members.filter((disk) => ['boots', 'unknown'].includes(bootAbilityOf(layout, disk)))
  const isRedundant = members.length > 1 && !root.isUnknown && root.sets.every(({ parity }) => parity > 0)
  return isRedundant && only && !second ? only : null
}
