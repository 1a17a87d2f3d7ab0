const withFiles = new Set(['dir', 'nfs', 'cifs', 'btrfs', 'cephfs', 'glusterfs'])

/** Whether this storage type holds plain files, such as import images, ISO images and container templates. */
export const isFileBasedStorage = (kind: string | null): boolean => kind !== null && withFiles.has(kind)

export const isZfsStorage = (kind: string | null | undefined): boolean => kind === 'zfspool' || kind === 'zfs'
