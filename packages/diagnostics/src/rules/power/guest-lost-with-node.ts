import { startGuest } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isPveTrue } from '@steward/pve-format'
import { guestParams, guestsDownFor, guestSubject } from '../../helpers/guests.ts'

/**
 * Reports a guest that was running when its node failed or everything was shut down, and that will not be restarted because it neither starts at
 * boot nor is managed by HA.
 */
export const guestLostWithNode = defineRule({
  id: 'guest-lost-with-node',
  area: 'power',
  severity: 'warning',
  causedBy: ['guest-autostart'],
  needs: ['guests', 'guestConfigs', 'stoppingNodes'],
  atOnce: true,
  impact: 'outage',
  fix: 'check-start',
  repairs: [startGuest],
  alsoRepairedBy: ['guest-repair-start'],
  check: ({ guests, guestConfigs, stoppingNodes }) =>
    guestsDownFor('stopped', guests).flatMap((guest) => {
      if (!guest.lostWithNode || guest.ha !== null) return []
      const config = guestConfigs.read.get(guest.id)
      if (!config || isPveTrue(config.value.values['onboot'])) return []
      return [
        {
          subject: guestSubject(guest),
          params: {
            ...guestParams(guest),
            ...(stoppingNodes.incomplete?.guests.includes(guest.id) && { context: 'shutdown' }),
          },
          evidence: [
            evidenceFrom(guests, 'state', guest.rawState),
            evidenceFrom(config, 'onboot', config.value.values['onboot']),
          ],
        },
      ]
    }),
})
