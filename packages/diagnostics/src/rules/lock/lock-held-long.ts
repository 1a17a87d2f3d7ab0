import { openGuest } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'
import { lockOwners } from '../../helpers/lock-owners.ts'
import { taskParams } from '../../helpers/task-params.ts'

/**
 * Reports a lock whose task is still running. The lock is valid, but the guest cannot be changed, moved or backed up
 * for a long time.
 */
export const lockHeldLong = defineRule({
  id: 'lock-held-long',
  area: 'lock',
  severity: 'notice',
  causedBy: [],
  needs: ['guests', 'nodes', 'tasks', 'observed'],
  settings: { after: { unit: 'hours', home: 6, production: 4, min: 1, max: 168 } },
  fix: 'ask-why-stuck',
  repairs: [openGuest],
  check: (facts, { now, passed, settings }) =>
    lockOwners(facts).flatMap(({ guest, lock, owner, since }) => {
      if (typeof owner === 'string' || since === null || !passed(since, settings.after * 3600)) return []
      return [
        {
          subject: guestSubject(guest, 'lock'),
          began: since,
          params: {
            ...taskParams(owner),
            ...guestParams(guest),
            lock: lock.word,
            hours: Math.floor((now - since) / 3600),
          },
          evidence: [
            evidenceFrom(facts.guests, 'lock', lock.word),
            evidenceFrom(facts.tasks, 'running task', owner.id),
          ],
        },
      ]
    }),
})
