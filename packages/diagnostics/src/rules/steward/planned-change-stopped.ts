import { page } from '@steward/causes/repairs'
import { toParams } from '@steward/messages'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

const context: Readonly<Record<string, string>> = { failed: 'failed', partly: 'failed', paused: 'paused' }

/** A change that was scheduled for the night runs unattended, so it has to be reported if it waits or has failed. */
export const plannedChangeStopped = defineRule({
  id: 'planned-change-stopped',
  area: 'steward',
  severity: 'warning',
  notification: { end: 'silent' },
  causedBy: [],
  needs: ['plannedChanges'],
  settings: {},
  atOnce: true,
  onlyInTests: 'a simulated world has no changes of Steward',
  fix: 'continue-planned-change',
  repairs: [page('open-change', 'runs/{{part}}')],
  check: ({ plannedChanges }) =>
    plannedChanges.value.map(({ id, state, title, share }) => ({
      subject: { kind: 'steward', id: `runs/${id}` },
      params: {
        id,
        ...toParams('because', title),
        ...(context[state] && { context: context[state] }),
        ...(share && { ...share, context: 'share' }),
      },
      evidence: [evidenceFrom(plannedChanges, 'state', state)],
    })),
})
