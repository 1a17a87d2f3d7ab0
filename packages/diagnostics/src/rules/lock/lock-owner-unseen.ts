import { openGuest } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'
import { lockOwners } from '../../helpers/lock-owners.ts'

/** Without Sys.Audit on the node, PVE only lists the user’s own tasks, so a missing task proves nothing. */
export const lockOwnerUnseen = defineRule({
  id: 'lock-owner-unseen',
  area: 'lock',
  severity: 'notice',
  causedBy: [],
  needs: ['guests', 'nodes', 'tasks', 'observed'],
  settings: { after: { unit: 'minutes', home: 30, production: 30, min: 2, max: 1440 } },
  fix: 'ask-why-stuck',
  repairs: [openGuest],
  check: (facts, { passed, settings }) =>
    lockOwners(facts).flatMap(({ guest, lock, owner, since }) => {
      if (owner !== 'unseen' || lock.lasting || since === null || !passed(since, settings.after * 60)) return []
      return [
        {
          subject: guestSubject(guest, 'lock'),
          began: since,
          params: { ...guestParams(guest), lock: lock.word },
          evidence: [
            evidenceFrom(facts.guests, 'lock', lock.word),
            evidenceFrom(facts.nodes, `figures of ${guest.node}`, null),
          ],
        },
      ]
    }),
})
