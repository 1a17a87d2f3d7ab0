type Room = { used: number | null; max: number | null; free?: number | null }

/** The usable size of a storage, without reserved space, as in `df`. */
export const usableCapacityOf = ({ used, max, free = null }: Room): number | null =>
  used !== null && free !== null ? used + free : max

/** The usage of a storage, 0 to 1. */
export function usageRatio(storage: Room): number | null {
  const capacity = usableCapacityOf(storage)
  return storage.used === null || !capacity ? null : storage.used / capacity
}

/** The space that is still available; reserved space is subtracted once it is known. */
export const availableSpaceOf = ({ used, max, free = null }: Room): number | null =>
  free ?? (used === null || max === null ? null : Math.max(0, max - used))

/**
 * The size of a container's ext4 disk as `df` in it shows it. ext4 reserves 5 % for the node's root and 2 %, up to
 * 16 MiB, for itself. PVE counts both as free.
 */
export const usableExt4Bytes = (size: number): number => size * 0.945 - Math.min(size * 0.025, 16 * 1024 ** 2)

/**
 * A thin pool that the kernel has shut down, as it may when the metadata runs out. PVE lists it as active and empty, but
 * a working pool always uses some metadata.
 */
export const hasThinPoolFailed = (pool: {
  lv_state?: string | undefined
  metadata_used?: number | undefined
}): boolean => pool.lv_state === 'a' && pool.metadata_used === 0
