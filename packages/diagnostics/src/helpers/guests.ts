import type { SteadyGuest } from '@steward/contracts'
import type { Subject } from '../engine/define-rule.ts'

export const guestSubject = (guest: SteadyGuest, within?: string): Subject => ({
  kind: 'guest',
  id: within === undefined ? guest.id : `${guest.id}/${within}`,
})

/**
 * Parameters for texts and commands: the VMID, the name (untrusted), the node, and the terms of PVE's own tools for
 * this kind of guest.
 */
export const guestParams = (guest: SteadyGuest) => ({
  guest: guest.id,
  name: guest.name ?? guest.id,
  node: guest.node,
  kind: guest.kind,
  tool: guest.kind === 'qemu' ? 'qm' : 'pct',
})
