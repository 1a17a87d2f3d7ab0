import type { NodeDisks } from '@steward/contracts'
import type { ThinPool } from '@steward/pve-format'
import { disksOf, isStorageOn, storageSetting, type DiskSources, type PhysicalDisk } from '@steward/verdicts/disks'
import { guestUseOf, hasContent, nodeUseOf, type DiskUses } from './obstacles.ts'

/** Disks of a pool that is not imported. That of a VM looks the same, and would be destroyed by a second import. */
export const importableDisks = (uses: DiskUses): PhysicalDisk[] =>
  uses.layout.disks.filter(
    (disk) => hasContent(disk, /^(?:ZFS|zfs_member)$/) && !nodeUseOf(uses.layout, disk) && !guestUseOf(uses, disk),
  )

/** The pools and volume groups that are no storage yet. */
export function addableOf(
  { node, storages }: DiskSources,
  uses: DiskUses,
  thinPools: readonly ThinPool[],
): NodeDisks['addable'] {
  const { pools, groups, disks } = uses.layout
  const taken = new Set(
    storages
      .filter((storage) => isStorageOn(storage, node))
      .map((storage) => {
        const setting = (key: string) => storageSetting(storage, key)
        const source =
          setting('pool').replace(/\/.*/, '') || [setting('vgname'), setting('thinpool')].filter(Boolean).join('/')
        return `${storage.type} ${source}`
      }),
  )
  const ofGroups = groups.flatMap(({ name, carrier }): NodeDisks['addable'] => {
    const thin = thinPools.filter(({ vg }) => vg === name)
    return thin.length === 0
      ? [{ type: 'lvm', source: name, disks: disksOf(carrier) }]
      : thin.map(({ lv }) => ({ type: 'lvmthin', source: `${name}/${lv}`, disks: disksOf(carrier) }))
  })
  // The node also sees the volume groups of Ceph, and those inside a VM's physical disk.
  const isForeign = (id: string) =>
    uses.claims.some(({ disk, isCertain }) => disk === id && isCertain) ||
    disks.some((disk) => disk.id === id && disk.isCeph)
  const importable = importableDisks(uses).map(({ id }) => id)
  return [
    ...pools.map(({ name, carrier }) => ({ type: 'zfspool' as const, source: name, disks: disksOf(carrier) })),
    ...ofGroups.filter((group) => !group.source?.startsWith('ceph-') && !group.disks.some(isForeign)),
    ...(importable.length > 0 ? [{ type: 'zfspool' as const, source: null, disks: importable }] : []),
  ].filter(({ type, source }) => !taken.has(`${type} ${source}`))
}
