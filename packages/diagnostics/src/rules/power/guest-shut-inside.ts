import { stopGuest } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestsDownFor, guestSubject } from '../../helpers/guests.ts'

/** The system has shut down but the QEMU process remains: it still takes memory, and PVE calls the guest running. */
export const guestShutInside = defineRule({
  id: 'guest-shut-inside',
  area: 'power',
  severity: 'warning',
  causedBy: [],
  needs: ['guests'],
  confirmSec: 300,
  impact: 'outage',
  fix: 'end-shut-guest',
  repairs: [stopGuest],
  check: ({ guests }) =>
    guestsDownFor('shutdown', guests)
      .filter((guest) => guest.lock === null)
      .map((guest) => ({
        subject: guestSubject(guest),
        params: guestParams(guest),
        evidence: [evidenceFrom(guests, 'state', guest.rawState)],
      })),
})
