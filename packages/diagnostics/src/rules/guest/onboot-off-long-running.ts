import { fixSettings } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestMatch, isRunning } from '../../helpers/inspected-guests.ts'
import { scanConfigs } from '../../helpers/scan-configs.ts'

const unset = scanConfigs(({ values }) => (values['onboot'] === undefined ? true : null))

/**
 * Finds guests that have been running for a long time but would not start at boot. An explicit `onboot: 0` is a choice,
 * and HA starts its guests without the setting.
 */
export const onbootOffLongRunning = defineRule({
  id: 'onboot-off-long-running',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-autostart'],
  needs: ['guests', 'guestConfigs'],
  settings: { running: { unit: 'days', home: 7, production: 7, min: 1, max: 365 } },
  // The problem ends as soon as the guest stops.
  atOnce: true,
  fix: 'start-with-node',
  repairs: [fixSettings],
  check: (facts, { now, settings }) =>
    unset(facts).flatMap(({ item }) => {
      const { startedAt, ha } = item.guest
      if (!isRunning(item) || startedAt === null || ha !== null) return []
      const days = Math.floor((now - startedAt) / 86_400)
      if (now - startedAt <= settings.running * 86_400) return []
      return [
        guestMatch(item, ['onboot'], {
          params: { days },
          evidence: [evidenceFrom(facts.guests, 'started', startedAt)],
        }),
      ]
    }),
})
