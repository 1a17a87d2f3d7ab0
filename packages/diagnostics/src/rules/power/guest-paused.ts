import { resumeGuest, stopGuest } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestsDownFor, guestSubject } from '../../helpers/guests.ts'

/**
 * A paused guest without a lock was paused on purpose, or by an incomplete migration. Backups briefly pause stopped
 * guests, so the rule waits.
 */
export const guestPaused = defineRule({
  id: 'guest-paused',
  area: 'power',
  severity: 'warning',
  causedBy: [],
  needs: ['guests'],
  confirmSec: 900,
  fix: 'resume-or-stop',
  repairs: [resumeGuest, stopGuest],
  check: ({ guests }) =>
    guestsDownFor('paused', guests)
      .filter((guest) => guest.lock === null)
      .map((guest) => ({
        subject: guestSubject(guest),
        params: guestParams(guest),
        evidence: [evidenceFrom(guests, 'state', guest.rawState)],
      })),
})
