import { formatDisplaySize } from '@steward/pve-format'
import type { PhysicalDisk } from '@steward/verdicts/disks'
import * as z from 'zod'

export const Serial = z.string().regex(/^[!-~]{1,200}$/)

/** A storage's ID that is also valid for a pool and a volume group. */
export const storageNamePattern = /^[A-Za-z][\w.-]{0,38}[A-Za-z0-9]$/

export const shortName = ({ devpath }: Pick<PhysicalDisk, 'devpath'>): string => devpath.replace('/dev/', '')

/** Enough to find it in the machine. */
export const describeDisk = (disk: PhysicalDisk): string =>
  `${shortName(disk)} (${[disk.model, formatDisplaySize(disk.sizeBytes), disk.serial].filter(Boolean).join(', ')})`

export const describePartitions = (disk: PhysicalDisk): string[] =>
  (disk.partitions.length > 0 ? disk.partitions : disk.used === null ? [] : [disk]).map(
    ({ used, sizeBytes }) => `${used ?? '?'} ${formatDisplaySize(sizeBytes)}`,
  )
