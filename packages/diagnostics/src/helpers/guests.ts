import type { SteadyGuest } from '@steward/contracts'
import type { Subject } from '../engine/define-rule.ts'

export const guestSubject = (guest: SteadyGuest, within?: string): Subject => ({
  kind: 'guest',
  id: within === undefined ? guest.id : `${guest.id}/${within}`,
})

/**
 * Message parameters for a guest: its VMID, name (untrusted) and node, and the terms that PVE's tools use for its type.
 */
export const guestParams = (guest: SteadyGuest) => ({
  guest: guest.id,
  name: guest.name ?? guest.id,
  node: guest.node,
  kind: guest.kind,
  tool: guest.kind === 'qemu' ? 'qm' : 'pct',
})
