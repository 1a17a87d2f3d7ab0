/** Calculates an unrounded percentage; null if either number is unknown or the whole is zero. */
export const percentOf = (part: number | null | undefined, whole: number | null | undefined): number | null =>
  typeof part === 'number' && typeof whole === 'number' && part >= 0 && whole > 0 ? (part * 100) / whole : null

/** Rounds as meters and charts do, so that a headline has the same figure. Only what is full is 100. */
export const roundPercent = (percent: number): number =>
  percent < 100 ? Math.min(99, Math.round(percent)) : Math.round(percent)

export { bytesToGib as gib } from '@steward/pve-format'
/** Joins names in sorted order. PVE's order changes with each reading, which must not make a problem look new. */
export const joinSorted = (names: Iterable<string>) => [...names].toSorted().join(', ')
export const sortByName = <T>(items: readonly T[], nameOf: (item: T) => string) =>
  items.toSorted((a, b) => (nameOf(a) < nameOf(b) ? -1 : nameOf(a) > nameOf(b) ? 1 : 0))
