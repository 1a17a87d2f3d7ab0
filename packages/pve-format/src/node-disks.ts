import type { NodeDisk } from './replies.ts'

/** Whether a disk may spin down, as hard disks do, even in USB enclosures. Reading its SMART values would wake it. */
export const diskMaySpinDown = ({ type }: Pick<NodeDisk, 'type'>): boolean => type === 'hdd' || type === 'usb'
