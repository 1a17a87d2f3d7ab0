import { removeGuest } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'
import { lockOwners } from '../../helpers/lock-owners.ts'

/**
 * A failed create, clone, restore or import leaves a lock and an incomplete guest, which removing the lock does not
 * repair.
 */
export const guestHalfMade = defineRule({
  id: 'guest-half-made',
  area: 'lock',
  severity: 'warning',
  causedBy: [],
  needs: ['guests', 'nodes', 'tasks', 'observed'],
  settings: { after: { unit: 'minutes', home: 10, production: 10, min: 2, max: 1440 } },
  lasting: true,
  fix: 'remove-half-made',
  repairs: [removeGuest],
  check: (facts, { passed, settings }) =>
    lockOwners(facts).flatMap(({ guest, lock, owner, since }) => {
      if (owner !== 'none' || !lock.halfMade || since === null || !passed(since, settings.after * 60)) return []
      return [
        {
          subject: guestSubject(guest, 'lock'),
          began: since,
          params: { ...guestParams(guest), lock: lock.word },
          evidence: [
            evidenceFrom(facts.guests, 'lock', lock.word),
            evidenceFrom(facts.tasks, 'tasks that could own it', 0),
          ],
        },
      ]
    }),
})
