import { page } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { scheduleFindings } from '../../helpers/schedules.ts'

/** The last time of a recurring schedule has failed or was missed. */
export const scheduleFailed = defineRule({
  id: 'schedule-failed',
  area: 'steward',
  severity: 'warning',
  causedBy: [],
  needs: ['schedules'],
  settings: {},
  atOnce: true,
  onlyInTests: 'a simulated world has no schedules of Steward',
  fix: 'fix-schedule',
  repairs: [page('show-schedules', 'schedules')],
  check: ({ schedules }) => scheduleFindings(schedules, 'failed'),
})
