import { page } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/** Restoring Steward's data is usually intended, but leaves a gap in the history and the audit log. */
export const stewardDataRolledBack = defineRule({
  id: 'steward-data-rolled-back',
  area: 'steward',
  severity: 'notice',
  causedBy: [],
  needs: ['ownData'],
  atOnce: true,
  onlyInTests: 'a simulated world cannot roll back Steward',
  fix: 'review-steward-rollback',
  repairs: [page('open-settings', '/settings/backup')],
  check: ({ ownData }) => {
    const { rolledBackAt } = ownData.value
    if (rolledBackAt === null) return []
    return [
      {
        subject: { kind: 'steward', id: 'data/rollback' },
        params: {},
        evidence: [evidenceFrom(ownData, 'time', new Date(rolledBackAt * 1000).toISOString())],
      },
    ]
  },
})
