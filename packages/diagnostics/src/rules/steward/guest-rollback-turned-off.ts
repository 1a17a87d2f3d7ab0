import { page } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

const shownSec = 14 * 86_400

/** Whoever relies on automatic rollbacks must learn that Steward now asks, before an update breaks a guest at night. */
export const guestRollbackTurnedOff = defineRule({
  id: 'guest-rollback-turned-off',
  area: 'steward',
  severity: 'warning',
  impact: 'advice',
  causedBy: [],
  effects: { optOut: { from: 'all', reason: 'the plan of an update says itself what happens after a failure' } },
  needs: ['guestUpdates'],
  settings: {},
  lasting: true,
  pastEvent: 'expires',
  onlyInTests: 'only the data of an earlier release has it',
  fix: 'choose-automatic-rollback',
  repairs: [page('open-updates', 'updates')],
  whenAbsent: () => 'obsolete',
  check({ guestUpdates }, { passed }) {
    const times = guestUpdates.value.rollbacksWithdrawnAt ?? []
    const [began] = times
    if (began === undefined || passed(began, shownSec)) return []
    return [
      {
        subject: { kind: 'steward', id: 'rollback' },
        began,
        params: { count: times.length },
        evidence: [evidenceFrom(guestUpdates, 'rollBack', 'false')],
      },
    ]
  },
})
