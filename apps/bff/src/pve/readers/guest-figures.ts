import type { PveResource } from '@steward/pve-format'

/** A container's file system is news when this share of it has been filled or freed. */
const diskShare = 0.01

const lasting = [
  'status',
  'node',
  'name',
  'lock',
  'tags',
  'pool',
  'hastate',
  'template',
  'maxcpu',
  'maxmem',
  'maxdisk',
] as const satisfies readonly (keyof PveResource)[]

const counters = ['uptime', 'diskread', 'diskwrite'] as const

/**
 * Which guests have done nothing since their figures were taken over, except that these have moved on. With thousands of
 * guests, taking in new figures costs more than everything else that Steward does while no page is open.
 */
export function createRestingGuests() {
  let rows: readonly PveResource[] = []
  /** Made only when it is needed: while a page is open, the figures of all guests are taken in each time. */
  let places: Map<string, PveResource> | null = null
  let isHolding = false
  /** The rows that were news in the last reading. */
  let news = new Set<string>()
  return {
    /** Takes in the figures of all guests. */
    takeAll(all: readonly PveResource[]) {
      rows = all
      places = null
      isHolding = false
    },
    /**
     * Begins a reading that takes in only the figures of guests to which something has happened. The returned function
     * replaces the row of a resting guest by its former one.
     */
    begin() {
      isHolding = true
      const told = (news = new Set())
      const taken = (places ??= new Map(rows.flatMap((row) => (row.vmid === undefined ? [] : [[row.id, row]]))))
      return (row: unknown): unknown => {
        if (typeof row !== 'object' || row === null || !('id' in row) || typeof row.id !== 'string') return row
        const before = taken.get(row.id)
        if (before !== undefined && isResting(before, row)) return before
        if ('vmid' in row) {
          told.add(row.id)
          // The next row is compared with this one: a lock that is gone again is news too. It is checked before it is
          // used, and one that had to be normalised is another object, so that its guest does not rest.
          // oxlint-disable-next-line typescript/no-unsafe-type-assertion
          taken.set(row.id, row as PveResource)
        }
        return row
      }
    },
    /** Whether this row of the last reading belongs to a resting guest. */
    rests: (row: PveResource): boolean => isHolding && !news.has(row.id) && places?.get(row.id) === row,
  }
}

function isResting(before: PveResource, now: { [Key in keyof PveResource]?: unknown }): boolean {
  for (const key of lasting) if (before[key] !== now[key]) return false
  // A new start resets these counters, and so does a QEMU that no longer answers.
  for (const key of counters) if (Number(now[key] ?? 0) < (before[key] ?? 0)) return false
  const filled = Math.abs(Number(now.disk ?? 0) - (before.disk ?? 0))
  return before.type !== 'lxc' || filled <= (before.maxdisk ?? 0) * diskShare
}
