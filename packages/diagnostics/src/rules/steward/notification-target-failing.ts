import { page } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/** Users who rely on a failing target get no notifications, so this problem is sent to the other targets. */
export const notificationTargetFailing = defineRule({
  id: 'notification-target-failing',
  area: 'steward',
  severity: 'warning',
  causedBy: [],
  needs: ['failingTargets'],
  // A single attempt may fail while a service restarts.
  settings: { failures: { unit: 'count', home: 3, production: 2, min: 1, max: 50 } },
  atOnce: true,
  onlyInTests: 'a simulated world has no notification targets',
  fix: 'fix-notification-target',
  repairs: [page('open-settings', '/settings/notifications/{{part}}')],
  check: ({ failingTargets }, { settings }) =>
    failingTargets.value
      .filter(({ tries, isExpired }) => !isExpired && tries >= settings.failures)
      .map(({ id, name, tries, answer }) => ({
        subject: { kind: 'steward', id: `notifications/${id}` },
        params: { target: name, answer },
        evidence: [evidenceFrom(failingTargets, 'attempts', tries), evidenceFrom(failingTargets, 'answer', answer)],
      })),
})
