import { forceStopAndStart } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestsDownFor, guestSubject } from '../../helpers/guests.ts'

/** The guest's pvpanic device has reported a crash of its kernel. */
export const guestPanicked = defineRule({
  id: 'guest-panicked',
  area: 'power',
  severity: 'critical',
  causedBy: ['guest-start', 'packages'],
  needs: ['guests'],
  atOnce: true,
  impact: 'outage',
  fix: 'restart-broken-guest',
  repairs: [forceStopAndStart],
  check: ({ guests }) =>
    guestsDownFor('guest-panicked', guests).map((guest) => ({
      subject: guestSubject(guest),
      params: guestParams(guest),
      evidence: [evidenceFrom(guests, 'state', guest.rawState)],
    })),
})
