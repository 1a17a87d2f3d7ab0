import { formatDisplaySize } from '@steward/pve-format'
import type { PhysicalDisk } from '@steward/verdicts/disks'
import * as z from 'zod'

export const Serial = z.string().regex(/^[!-~]{1,200}$/)

/** A storage's ID that is also valid for a pool and a volume group. */
export const storageNamePattern = /^[A-Za-z][\w.-]{0,38}[A-Za-z0-9]$/

/** Unlike a guest's disk, a physical one has no exact size worth showing. */
export function roundedSize(bytes: number): string {
  if (bytes < 1024 ** 3) return formatDisplaySize(Math.round(bytes))
  const [amount, unit] = bytes < 1000 * 1024 ** 3 ? [bytes / 1024 ** 3, 'GiB'] : [bytes / 1024 ** 4, 'TiB']
  return `${Number(amount.toPrecision(3))} ${unit}`
}

export const shortName = ({ devpath }: Pick<PhysicalDisk, 'devpath'>): string => devpath.replace('/dev/', '')

/** Enough to find it in the machine. */
export const describeDisk = (disk: PhysicalDisk): string =>
  `${shortName(disk)} (${[disk.model, roundedSize(disk.sizeBytes), disk.serial].filter(Boolean).join(', ')})`

export const describePartitions = (disk: PhysicalDisk): string[] =>
  (disk.partitions.length > 0 ? disk.partitions : disk.used === null ? [] : [disk]).map(
    ({ used, sizeBytes }) => `${used ?? '?'} ${roundedSize(sizeBytes)}`,
  )
