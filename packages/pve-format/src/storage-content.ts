/** Since PVE 9.3, a storage can be restricted to guests' disks, or to saved states (pve-storage: src/PVE/Storage/Common.pm). */
const ofDisks = new Map([
  ['vm-vol', 'images'],
  ['ct-vol', 'rootdir'],
])

/**
 * What a storage with these content types takes: `images` for the disks of VMs, and `rootdir` for those of containers,
 * by whichever type it allows them. Not for writing back to PVE, which would widen the storage.
 */
export const allowedContentOf = (types: readonly string[] = []): string[] => [
  ...new Set(types.map((type) => ofDisks.get(type) ?? type)),
]
