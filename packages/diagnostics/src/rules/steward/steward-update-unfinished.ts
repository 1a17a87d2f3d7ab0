import { page } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/** Scripts, tokens or schedules of an earlier release lack something that this release uses. */
export const stewardUpdateUnfinished = defineRule({
  id: 'steward-update-unfinished',
  area: 'steward',
  severity: 'warning',
  causedBy: [],
  needs: ['unfinishedSetup'],
  atOnce: true,
  onlyInTests: 'a simulated world has no earlier release of Steward',
  fix: 'finish-steward-update',
  repairs: [page('finish-update', 'finish-update')],
  check({ unfinishedSetup }) {
    const { updateTasks } = unfinishedSetup.value
    if (updateTasks.length === 0) return []
    return [
      {
        subject: { kind: 'steward', id: 'update' },
        params: updateTasks.includes('backup-password') ? { context: 'backup' } : {},
        evidence: [evidenceFrom(unfinishedSetup, 'outdated', updateTasks.join(', '))],
      },
    ]
  },
})
