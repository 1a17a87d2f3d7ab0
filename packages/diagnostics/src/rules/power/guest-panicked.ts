import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'

/** The guest's pvpanic device has reported a crash of its kernel. */
export const guestPanicked = defineRule({
  id: 'guest-panicked',
  area: 'power',
  severity: 'critical',
  effects: 'none',
  needs: ['guests'],
  atOnce: true,
  fix: 'restart-broken-guest',
  check: ({ guests }) =>
    guests.value
      .filter((guest) => guest.state === 'guest-panicked')
      .map((guest) => ({
        subject: guestSubject(guest),
        params: guestParams(guest),
        evidence: [evidenceFrom(guests, 'state', guest.rawState)],
      })),
})
