import type { ConfigValues } from '@steward/pve-format'
import type { GuestNow } from './guest.ts'
import type { FileNow } from './storage.ts'

/** A storage as one node sees it. Without `storage`, the node's root disk. */
export type SpacePlace = { node: string; storage?: string | undefined }

/** In bytes. `total` includes reserved blocks, which are neither used nor free. */
export type SpaceUsage = { used: number; free: number; total: number }

/** `bytes` is a disk's nominal size. `used` is what it occupies, if that is known. */
export type ListedVolume = FileNow & { content: string; used: number | null; notes: string }

export type ThinPoolNow = {
  /** `vg/lv`. */
  name: string
  isActive: boolean
  data: { size: number; used: number }
  metadata: { size: number; used: number }
  /** The unallocated bytes of its volume group; null if PVE does not list the group. */
  groupFree: number | null
}

/** A guest as it was last polled. `values` is null if its configuration has not been read. */
export type PolledGuest = Pick<GuestNow, 'vmid' | 'kind' | 'node' | 'name'> & {
  state: string
  values: ConfigValues | null
}

export type ConfigLine = { vmid: number; key: string; line: string }

export type SpaceReader = {
  /** null if the storage is not active. */
  usage(place: SpacePlace): Promise<SpaceUsage | null>
  /** The used share in the last poll, by which the rules judge. For a shared storage, the highest of all nodes. */
  polledShare(place: SpacePlace): Promise<number | null>
  /** The bytes that were used a day ago; null if PVE's history does not reach back that far. */
  usedYesterday(place: SpacePlace): Promise<number | null>
  /** The size and usage of the node's root disk and of its storages, all from the same poll. */
  polledSizes(node: string): Promise<readonly { storage?: string; used: number; total: number }[]>
  /** Everything on a storage that the user may see. */
  volumes(place: { node: string; storage: string }): Promise<readonly ListedVolume[]>
  /** The guests that the user may see. */
  guests(): Promise<readonly PolledGuest[]>
  /** The current and pending lines that may name a volume or a path, also of guests that the user may not see. */
  configLines(): Promise<readonly ConfigLine[]>
  thinPools(node: string): Promise<readonly ThinPoolNow[]>
  /** Installed kernels that the node does not need, also not as a fallback. */
  oldKernels(node: string): Promise<readonly { package: string; version: string }[]>
}
