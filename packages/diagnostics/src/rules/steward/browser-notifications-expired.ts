import { page } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/** The push service has reported a subscription as permanently invalid. Only the user can renew it, in that browser. */
export const browserNotificationsExpired = defineRule({
  id: 'browser-notifications-expired',
  area: 'steward',
  severity: 'warning',
  causedBy: [],
  needs: ['failingTargets'],
  settings: {},
  atOnce: true,
  onlyInTests: 'a simulated world has no notification targets',
  fix: 'allow-browser-again',
  repairs: [page('open-settings', '/settings/notifications/{{part}}')],
  check: ({ failingTargets }) =>
    failingTargets.value
      .filter(({ isExpired }) => isExpired)
      .map(({ id, name, answer }) => ({
        subject: { kind: 'steward', id: `notifications/${id}` },
        params: { target: name },
        evidence: [evidenceFrom(failingTargets, 'answer', answer)],
      })),
})
