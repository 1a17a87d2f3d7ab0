import { unmountContainer } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'
import { lockOwners } from '../../helpers/lock-owners.ts'

/** After `pct mount`, the container cannot start until `pct unmount`. */
export const containerMountedLong = defineRule({
  id: 'container-mounted-long',
  area: 'lock',
  severity: 'notice',
  causedBy: [],
  needs: ['guests', 'nodes', 'tasks', 'observed'],
  settings: { after: { unit: 'hours', home: 12, production: 4, min: 1, max: 168 } },
  fix: 'unmount-mounted',
  repairs: [unmountContainer],
  check: (facts, { passed, settings }) =>
    lockOwners(facts).flatMap(({ guest, lock, since }) => {
      if (lock.word !== 'mounted' || since === null || !passed(since, settings.after * 3600)) return []
      return [
        {
          subject: guestSubject(guest, 'lock'),
          began: since,
          params: guestParams(guest),
          evidence: [evidenceFrom(facts.guests, 'lock', lock.word)],
        },
      ]
    }),
})
