import type { NodeDisk } from './replies.ts'

/** Hard disks, also in USB cases, can spin down, and reading their SMART values wakes them. */
export const maySleep = ({ type }: Pick<NodeDisk, 'type'>): boolean => type === 'hdd' || type === 'usb'
