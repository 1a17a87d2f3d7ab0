const withFiles = new Set(['dir', 'nfs', 'cifs', 'btrfs', 'cephfs', 'glusterfs'])

/** Whether this storage type holds plain files, such as import images, ISO images and container templates. */
export const keepsFiles = (kind: string | null): boolean => kind !== null && withFiles.has(kind)
