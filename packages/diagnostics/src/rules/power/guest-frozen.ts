import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'

/** PVE reports a frozen VM as running, because its QEMU process still exists. */
export const guestFrozen = defineRule({
  id: 'guest-frozen',
  area: 'power',
  severity: 'critical',
  effects: 'none',
  needs: ['guests', 'qemuAnswers'],
  secondReading: true,
  fix: 'end-frozen-guest',
  check: ({ guests, qemuAnswers }) =>
    guests.value.flatMap((guest) => {
      const answer = qemuAnswers.read.get(guest.id)
      if (guest.state !== 'running' || guest.unknown !== null || answer?.value !== false) return []
      // A check from before the guest started was about a different process.
      if (guest.startedAt !== null && answer.readAt < guest.startedAt) return []
      return [
        {
          subject: guestSubject(guest),
          params: guestParams(guest),
          evidence: [evidenceFrom(answer, 'QEMU answers', answer.value), evidenceFrom(guests, 'state', guest.rawState)],
        },
      ]
    }),
})
