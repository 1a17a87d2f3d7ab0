import type { GuestWithoutMetrics } from '@steward/contracts'
import { guestVerdict, type GuestDownReason } from '@steward/verdicts'
import type { ProblemSubject } from '../engine/define-rule.ts'
import { memoizeByObject } from '@steward/verdicts/memoize'
import type { RuleInput } from '../engine/rule-input.ts'

const byDownReason = memoizeByObject(({ value }: RuleInput['guests']) =>
  Map.groupBy(value, (guest) => guestVerdict(guest).reason),
)

export const guestsDownFor = (reason: GuestDownReason, guests: RuleInput['guests']): readonly GuestWithoutMetrics[] =>
  byDownReason(guests).get(reason) ?? []

export const guestSubject = (guest: GuestWithoutMetrics, within?: string): ProblemSubject => ({
  kind: 'guest',
  id: within === undefined ? guest.id : `${guest.id}/${within}`,
})

/**
 * Message parameters for a guest: its VMID, name (untrusted) and node, and the terms that PVE's tools use for its type.
 */
export const guestParams = (guest: GuestWithoutMetrics) => ({
  guest: guest.id,
  name: guest.name ?? guest.id,
  node: guest.node,
  kind: guest.kind,
  tool: guest.kind === 'qemu' ? 'qm' : 'pct',
})
