import { openChange } from '@steward/causes/repairs'
import { guestVerdict } from '@steward/verdicts'
import { endOfOutage } from '../../../engine/absence.ts'
import { defineRule } from '../../../engine/define-rule.ts'
import { evidenceFrom } from '../../../engine/evidence.ts'
import { guestParams, guestSubject } from '../../../helpers/guests.ts'

const applicationContext = (outcome: string): string =>
  outcome === 'broken' || outcome === 'rolled-back' ? `application-${outcome}` : 'application'

/** The last update of a guest or application broke it, was rolled back, did not finish, or could not be checked. */
export const guestUpdateFailed = defineRule({
  id: 'guest-update-failed',
  area: 'guest',
  severity: 'warning',
  // Each rollback loses data, also while the problem of the one before is open.
  notification: { againOn: 'run' },
  causedBy: [],
  needs: ['guests', 'guestUpdates'],
  settings: {},
  atOnce: true,
  onlyInTests: 'a simulated world has no updates by Steward',
  fix: 'review-guest-update',
  repairs: [openChange],
  alsoRepairedBy: [
    'guest-update',
    'guest-rollback',
    'guest-restore',
    'application-update',
    'application-rollback',
    'application-recheck',
    'application-keep',
  ],
  whenAbsent({ guest }) {
    if (!guest) return 'obsolete'
    // The guest's row learns of a repair with the next poll.
    return guest.brokenByUpdate ? 'unchecked' : endOfOutage(guest)
  },
  check: ({ guests, guestUpdates }) =>
    guestUpdates.value.failed.flatMap(({ vmid, outcome, cause, reason, isAttended, ...params }) => {
      const guest = guests.value.find((candidate) => candidate.vmid === vmid)
      if (!guest) return []
      return [
        {
          subject: guestSubject(guest),
          params: {
            ...guestParams(guest),
            ...params,
            context: params.application ? applicationContext(outcome) : (cause ?? outcome),
          },
          evidence: [evidenceFrom(guestUpdates, `R-${params.run}`, reason)],
          // The guest works again, and its user has been told.
          ...(outcome === 'rolled-back' && isAttended && { severity: 'notice' as const }),
          ...(outcome === 'broken' && { severity: 'critical' as const }),
          ...(outcome === 'broken' &&
            !params.application &&
            guestVerdict(guest).state === 'down' && { impact: 'outage' as const }),
        },
      ]
    }),
})
