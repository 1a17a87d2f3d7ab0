import { resumeGuest, stopGuest } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestsDownFor, guestSubject } from '../../helpers/guests.ts'

/** Backups start a stopped VM in the "prelaunch" state. The state only persists if a start has failed. */
export const guestPrelaunch = defineRule({
  id: 'guest-prelaunch',
  area: 'power',
  severity: 'warning',
  causedBy: [],
  needs: ['guests'],
  confirmSec: 600,
  fix: 'resume-or-stop',
  repairs: [resumeGuest, stopGuest],
  check: ({ guests }) =>
    guestsDownFor('prelaunch', guests)
      .filter((guest) => guest.lock === null)
      .map((guest) => ({
        subject: guestSubject(guest),
        params: guestParams(guest),
        evidence: [evidenceFrom(guests, 'state', guest.rawState)],
      })),
})
