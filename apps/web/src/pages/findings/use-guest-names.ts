import type { FindingRow, GuestRow } from '@steward/contracts'
import { type Problem, useGuests, withGuestNames } from '../../cluster/index.ts'

/** Cached, because every row needs the same map. */
const known = new WeakMap<readonly GuestRow[], ReadonlyMap<string, string | null>>()

/** Gives a finding the names of its guests in place of their VMIDs, for its strings. */
export function useWithGuestNames(): (row: FindingRow) => FindingRow {
  const guests = useGuests().rows
  const names = known.get(guests) ?? new Map(guests.map(({ id, name }) => [id, name]))
  known.set(guests, names)
  return (row) => withGuestNames(row, names)
}

export const useNamedProblem = (problem: Problem): Problem => ({
  ...problem,
  rows: problem.rows.map(useWithGuestNames()),
})
