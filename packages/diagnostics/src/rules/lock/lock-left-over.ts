import { unlockGuest } from '@steward/causes/repairs'
import { defineRule, subjectKey } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'
import { lockOwners } from '../../helpers/lock-owners.ts'

/** For this long, the task list may be older than the lock. */
const newTaskSec = 20

/**
 * A config lock without a running task that may own it (docs/dev/pve-behaviour.md §5.1). Not reported if the tasks of other
 * users are hidden.
 */
export const lockLeftOver = defineRule({
  id: 'lock-left-over',
  area: 'lock',
  severity: 'warning',
  causedBy: [],
  needs: ['guests', 'nodes', 'tasks', 'observed'],
  settings: { after: { unit: 'minutes', home: 3, production: 5, min: 2, max: 1440 } },
  lasting: true,
  fix: 'ask-why-stuck',
  repairs: [unlockGuest],
  check: (facts, { now, passed, settings }) =>
    lockOwners(facts).flatMap(({ guest, lock, owner, since: seenSince, brokeOffAt }) => {
      if (owner !== 'none' || lock.lasting || lock.halfMade || seenSince === null) return []
      if (!passed(seenSince, brokeOffAt === null ? settings.after * 60 : newTaskSec)) return []
      const since = Math.min(seenSince, brokeOffAt ?? seenSince)
      if (!passed(since, settings.after * 60)) return []
      return [
        {
          subject: guestSubject(guest, 'lock'),
          began: since,
          params: { ...guestParams(guest), lock: lock.word, minutes: Math.floor((now - since) / 60) },
          evidence: [
            evidenceFrom(facts.guests, 'lock', lock.word),
            evidenceFrom(facts.tasks, 'tasks that could own it', 0),
          ],
          // The same interrupted snapshot task leaves both the lock and an unfinished snapshot.
          explains: [guestSubject(guest, 'snapshots')],
          // The backup that broke off has left this lock, and no other can succeed until it is gone.
          ...(lock.word === 'backup' && { includes: [`backup-failed:${subjectKey(guestSubject(guest))}`] }),
        },
      ]
    }),
})
