import { page } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { scheduleFindings } from '../../helpers/schedules.ts'

/** A recurring schedule no longer fires, although no user has paused it. */
export const scheduleStopped = defineRule({
  id: 'schedule-stopped',
  area: 'steward',
  severity: 'warning',
  causedBy: [],
  needs: ['schedules'],
  settings: {},
  atOnce: true,
  onlyInTests: 'a simulated world has no schedules of Steward',
  fix: 'fix-schedule',
  repairs: [page('show-schedules', 'schedules')],
  check: ({ schedules }) => scheduleFindings(schedules, 'stopped'),
})
