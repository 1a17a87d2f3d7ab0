/** Not rounded; null if one of the numbers is not known or the whole is zero. */
export const percentOf = (part: number | null | undefined, whole: number | null | undefined): number | null =>
  typeof part === 'number' && typeof whole === 'number' && part >= 0 && whole > 0 ? (part * 100) / whole : null

export { inGib as gib } from '@steward/pve-format'
/** Sorted, because PVE's order changes with each reading, and a problem must not look new because of that. */
export const listed = (names: Iterable<string>) => [...names].toSorted().join(', ')
export const byName = <T>(items: readonly T[], nameOf: (item: T) => string) =>
  items.toSorted((a, b) => (nameOf(a) < nameOf(b) ? -1 : nameOf(a) > nameOf(b) ? 1 : 0))
