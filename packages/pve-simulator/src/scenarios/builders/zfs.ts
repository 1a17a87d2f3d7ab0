import type { DiskDescription, GuestDescription, NodeDescription, StorageDescription } from '../../world/description.ts'
import { describeContainer, gib, homeDisks, homeNode } from './common.ts'

/** A node that was installed on a ZFS mirror: no thin pool and no swap. */
export const zfsNode = (name: string, more: Partial<NodeDescription> = {}): NodeDescription =>
  homeNode(name, { thinPools: [], swap: 0, zfs: [rootPool], disks: [...rootDisks, ...homeDisks.slice(1)], ...more })

const rootDisks = [0, 1].map((index): DiskDescription => ({
  devpath: `/dev/nvme${index}n1`,
  size: 1_000_204_886_016,
  model: 'Samsung SSD 980 1TB',
  serial: `S649NX0T73105${index}`,
  type: 'nvme',
  health: 'PASSED',
  wearout: 96,
  pool: 'rpool',
}))

export const rootPool = { name: 'rpool', size: 928 * gib, alloc: 310 * gib }

export const localZfsStorage = (more: Partial<StorageDescription> = {}): StorageDescription => ({
  id: 'local-zfs',
  type: 'zfspool',
  content: 'rootdir,images',
  total: 870 * gib,
  used: 290 * gib,
  config: { pool: 'rpool/data', sparse: 1 },
  ...more,
})

/** On ZFS, a container's disks are datasets. */
export const zfsContainer = (
  place: Parameters<typeof describeContainer>[0],
  more: Partial<GuestDescription> = {},
): GuestDescription =>
  describeContainer(
    place,
    {},
    { ...more, config: { rootfs: `local-zfs:subvol-${place[0]}-disk-0,size=8G`, ...more.config } },
  )
