import { discardHibernation, resumeGuest } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'
import { lockOwners } from '../../helpers/lock-owners.ts'

/** A hibernated guest is off, with its memory saved on disk. That is not an error, but it is easily forgotten. */
export const guestHibernatedLong = defineRule({
  id: 'guest-hibernated-long',
  area: 'lock',
  severity: 'notice',
  causedBy: [],
  needs: ['guests', 'nodes', 'tasks', 'observed'],
  settings: { after: { unit: 'days', home: 14, production: 7, min: 1, max: 365 } },
  fix: 'resume-hibernated-guest',
  repairs: [resumeGuest, discardHibernation],
  check: (facts, { now, passed, settings }) =>
    lockOwners(facts).flatMap(({ guest, lock, since }) => {
      if (lock.word !== 'suspended' || since === null || !passed(since, settings.after * 86_400)) return []
      return [
        {
          subject: guestSubject(guest, 'lock'),
          began: since,
          params: { ...guestParams(guest), days: Math.floor((now - since) / 86_400) },
          evidence: [
            evidenceFrom(facts.guests, 'lock', lock.word),
            evidenceFrom(facts.guests, 'state', guest.rawState),
          ],
        },
      ]
    }),
})
