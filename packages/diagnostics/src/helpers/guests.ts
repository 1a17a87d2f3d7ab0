import type { GuestWithoutMetrics } from '@steward/contracts'
import type { ProblemSubject } from '../engine/define-rule.ts'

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
