import type { GuestWithoutMetrics } from '@steward/contracts'
import { memoizeByObjectPair } from '@steward/verdicts/memoize'
import type { RuleInput, InputReading, Snapshot } from '../engine/rule-input.ts'

type Listed = { guest: GuestWithoutMetrics; part: InputReading<readonly Snapshot[]>; snapshots: readonly Snapshot[] }

/** The guests that have snapshots. PVE's "current" entry, which stands for the live state, is omitted. */
export const guestsWithSnapshots = ({ guests, snapshots }: Pick<RuleInput, 'guests' | 'snapshots'>) =>
  listed(guests, snapshots)
const listed = memoizeByObjectPair(
  (guests: RuleInput['guests'], snapshots: RuleInput['snapshots']): readonly Listed[] =>
    guests.value.flatMap((guest) => {
      const part = snapshots.read.get(guest.id)
      if (!part) return []
      const own = part.value.filter((snapshot) => snapshot.name !== 'current')
      return own.length === 0 ? [] : [{ guest, part, snapshots: own }]
    }),
)
