import type { GuestKind } from '@steward/contracts'

/** The content that a storage must allow for the disks of such a guest. */
export const diskContentType = (kind: GuestKind) => (kind === 'lxc' ? 'rootdir' : 'images')
