import { defineRule } from '../../../engine/define-rule.ts'
import { evidenceFrom } from '../../../engine/evidence.ts'
import { guestParams, guestSubject } from '../../../helpers/guests.ts'
import { percentOf } from '../../../helpers/numbers.ts'

/** PVE can read the usage of a container’s root disk, but not of a VM’s. */
export const containerDiskFull = defineRule({
  id: 'container-disk-full',
  area: 'guest',
  severity: 'warning',
  effects: 'none',
  needs: ['guestUsage'],
  settings: {
    filling: { unit: 'percent', home: 90, production: 85, min: 50, max: 99 },
    nearlyFull: { unit: 'percent', home: 97, production: 95, min: 60, max: 100 },
  },
  confirmSec: 300,
  fix: 'give-container-more',
  check: ({ guestUsage }, { settings }) =>
    guestUsage.value.flatMap((guest) => {
      const percent =
        guest.kind === 'lxc' && guest.state === 'running' ? percentOf(guest.diskUsed, guest.diskMax) : null
      if (percent === null || percent < settings.filling) return []
      return [
        {
          subject: guestSubject(guest, 'disk'),
          severity: percent >= settings.nearlyFull ? ('critical' as const) : ('warning' as const),
          params: { ...guestParams(guest), percent: Math.floor(percent) },
          evidence: [
            evidenceFrom(guestUsage, 'disk', guest.diskUsed),
            evidenceFrom(guestUsage, 'maxdisk', guest.diskMax),
          ],
        },
      ]
    }),
})
