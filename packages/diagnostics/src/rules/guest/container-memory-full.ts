import { raiseMemory, editHardware } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'
import { percentOf, roundPercent } from '../../helpers/numbers.ts'

/** Unlike a VM’s, a container’s memory usage is exact; at the limit, the kernel kills processes inside. */
export const containerMemoryFull = defineRule({
  id: 'container-memory-full',
  area: 'guest',
  severity: 'warning',
  traits: { metric: 'container-memory' },
  causedBy: ['guest-memory'],
  needs: ['guestUsage'],
  settings: { full: { unit: 'percent', home: 95, production: 92, min: 50, max: 100 } },
  confirmSec: 600,
  fix: 'give-container-more',
  repairs: [raiseMemory, editHardware],
  alsoRepairedBy: ['guest-config'],
  whenAbsent: ({ guest }) => (guest?.state === 'running' ? 'gone' : 'obsolete'),
  check: ({ guestUsage }, { settings }) =>
    guestUsage.value.flatMap((guest) => {
      const percent =
        guest.kind === 'lxc' && guest.state === 'running' ? percentOf(guest.memory, guest.memoryMax) : null
      if (percent === null || percent < settings.full) return []
      return [
        {
          subject: guestSubject(guest, 'memory'),
          params: {
            ...guestParams(guest),
            percent: roundPercent(percent),
            limitMib: Math.round((guest.memoryMax ?? 0) / 1024 ** 2),
          },
          evidence: [
            evidenceFrom(guestUsage, 'mem', guest.memory),
            evidenceFrom(guestUsage, 'maxmem', guest.memoryMax),
          ],
        },
      ]
    }),
})
