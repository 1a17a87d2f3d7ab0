import { forceStopAndStart } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestsDownFor, guestSubject } from '../../helpers/guests.ts'

/** PVE reports a frozen VM as running, because its QEMU process still exists. */
export const guestFrozen = defineRule({
  id: 'guest-frozen',
  area: 'power',
  severity: 'critical',
  traits: { urgency: 6, isNeverGrouped: true },
  causedBy: ['guest-start', 'packages'],
  needs: ['guests', 'qemuAnswers'],
  secondReading: true,
  impact: 'outage',
  fix: 'end-frozen-guest',
  repairs: [forceStopAndStart],
  check: ({ guests, qemuAnswers }) =>
    guestsDownFor('frozen', guests).flatMap((guest) => {
      const answer = qemuAnswers.read.get(guest.id)
      if (!answer) return []
      return [
        {
          subject: guestSubject(guest),
          params: guestParams(guest),
          evidence: [evidenceFrom(answer, 'QEMU answers', answer.value), evidenceFrom(guests, 'state', guest.rawState)],
        },
      ]
    }),
})
