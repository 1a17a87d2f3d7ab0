/** What Steward remembers of a disk, because PVE only reports the present. Times are in Unix seconds. */
export type DiskHistory = {
  firstSeenAt: number
  lastSeenAt: number
  /** Each number of bad sectors that it has had, oldest first, with the last reading that showed it. */
  badSectors: readonly { count: number; until: number }[]
  /** Its path in a ZFS pool, which is all that the pool remembers of a missing disk. */
  poolPath?: string | undefined
  /** The ZFS pool in which it was last seen, unless that pool has since been seen without it. */
  pool?: string | undefined
  /** ZFS counted errors on it there, or had given up on it. */
  hasPoolErrors?: boolean | undefined
  /** It left this pool with such errors. Its SMART values may be fine, and ZFS forgets it. */
  replaced?: { pool: string; at: number } | undefined
}

export const sectorTrendDays = 30

/** The lowest count of bad sectors that has been exceeded since this time; null if they have not grown. */
export function countBeforeGrowth(
  history: DiskHistory | undefined,
  since: number,
): { count: number; until: number } | null {
  const counts = history?.badSectors ?? []
  const lower = counts.filter(({ count, until }) => until >= since && count < (counts.at(-1)?.count ?? 0))
  return lower.toSorted((a, b) => a.count - b.count)[0] ?? null
}

/** The share of its life that a disk has used, in percent. PVE reports the rest, which can be negative. */
export function wearOf({
  wearout,
  type,
}: {
  wearout?: number | string | undefined
  type?: string | undefined
}): number | null {
  if (wearout === undefined || wearout === '' || type === 'hdd') return null
  const left = Number(wearout)
  return left <= 100 ? 100 - left : null
}
