import type { PveResource } from '@steward/pve-format'

/** A container counts as changed when this share of its file system has been filled or freed. */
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
 * Tracks the guests for which nothing but metrics has changed, so that their rows can be reused. With thousands of
 * guests, applying new metrics costs more than everything else that Steward does while no page is open.
 */
export function createUnchangedGuestTracker() {
  let rows: readonly PveResource[] = []
  /** Built lazily: while a page is open, the metrics of all guests are applied each time. */
  let places: Map<string, PveResource> | null = null
  let isHolding = false
  /** The rows that changed in the last reading. */
  let news = new Set<string>()
  return {
    /** Applies the metrics of all guests. */
    takeAll(all: readonly PveResource[]) {
      rows = all
      places = null
      isHolding = false
    },
    /**
     * Begins a reading that only applies the metrics of guests that have changed otherwise. The returned function
     * replaces an unchanged guest's row with its previous one.
     */
    begin() {
      isHolding = true
      const notify = (news = new Set())
      const taken = (places ??= new Map(rows.flatMap((row) => (row.vmid === undefined ? [] : [[row.id, row]]))))
      return (row: unknown): unknown => {
        if (typeof row !== 'object' || row === null || !('id' in row) || typeof row.id !== 'string') return row
        const before = taken.get(row.id)
        if (before !== undefined && isResting(before, row)) return before
        if ('vmid' in row) {
          notify.add(row.id)
          // Remember this row for the next comparison: a lock that disappears is a change too. The cast is safe because
          // the row is validated before use; a row that had to be normalised is a different object, so its guest counts
          // as changed.
          // oxlint-disable-next-line typescript/no-unsafe-type-assertion
          taken.set(row.id, row as PveResource)
        }
        return row
      }
    },
    /** Whether this row of the last reading belongs to an unchanged guest. */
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
