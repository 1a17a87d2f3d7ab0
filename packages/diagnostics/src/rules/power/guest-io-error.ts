import { resumeGuest } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestsDownFor, guestSubject } from '../../helpers/guests.ts'

/**
 * QEMU pauses a guest whose disk cannot be written, usually because its storage is full. No data is lost as long as the
 * guest is not reset.
 */
export const guestIoError = defineRule({
  id: 'guest-io-error',
  area: 'power',
  severity: 'critical',
  causedBy: ['guest-disks', 'storage-access'],
  effects: { warns: ['takes-snapshot'] },
  needs: ['guests'],
  atOnce: true,
  impact: 'outage',
  fix: 'resume-after-io-error',
  repairs: [resumeGuest],
  alsoRepairedBy: ['free-space'],
  check: ({ guests }) =>
    guestsDownFor('io-error', guests).map((guest) => ({
      subject: guestSubject(guest),
      params: guestParams(guest),
      evidence: [evidenceFrom(guests, 'state', guest.rawState)],
    })),
})
