import type { SteadyGuest } from '@steward/contracts'
import { rememberBoth } from '../engine/memoize.ts'
import type { RuleInput, Read, Snapshot } from '../engine/rule-input.ts'

type Listed = { guest: SteadyGuest; part: Read<readonly Snapshot[]>; snapshots: readonly Snapshot[] }

/** The guests that have snapshots. PVE's "current" entry, which stands for the live state, is omitted. */
export const snapshotsOf = ({ guests, snapshots }: Pick<RuleInput, 'guests' | 'snapshots'>) => listed(guests, snapshots)
const listed = rememberBoth((guests: RuleInput['guests'], snapshots: RuleInput['snapshots']): readonly Listed[] =>
  guests.value.flatMap((guest) => {
    const part = snapshots.read.get(guest.id)
    if (!part) return []
    const own = part.value.filter((snapshot) => snapshot.name !== 'current')
    return own.length === 0 ? [] : [{ guest, part, snapshots: own }]
  }),
)
