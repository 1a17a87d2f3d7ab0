import { forceStopAndStart } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestsDownFor, guestSubject } from '../../helpers/guests.ts'

/** QEMU has met an error from which it cannot recover; only a restart of the guest helps. */
export const guestInternalError = defineRule({
  id: 'guest-internal-error',
  area: 'power',
  severity: 'critical',
  causedBy: ['guest-start', 'packages'],
  needs: ['guests'],
  atOnce: true,
  impact: 'outage',
  fix: 'restart-broken-guest',
  repairs: [forceStopAndStart],
  check: ({ guests }) =>
    guestsDownFor('internal-error', guests).map((guest) => ({
      subject: guestSubject(guest),
      params: guestParams(guest),
      evidence: [evidenceFrom(guests, 'state', guest.rawState)],
    })),
})
