import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/**
 * Connected clusters can outgrow Steward's limits. It keeps polling all of them, but may become slow or run out of
 * memory.
 */
export const stewardOverLimit = defineRule({
  id: 'steward-over-limit',
  area: 'steward',
  severity: 'warning',
  causedBy: [],
  needs: ['overload'],
  atOnce: true,
  onlyInTests: 'it needs more than 20,000 guests, or a small heap',
  fix: 'relieve-steward',
  repairs: { manual: 'Steward does not change its own host' },
  check: ({ overload }) => {
    if (overload.value === null) return []
    const { of, value, max } = overload.value
    return [
      {
        subject: { kind: 'steward', id: 'limits' },
        params: { value, max, ...(of !== 'guests' && { context: of }) },
        evidence: [evidenceFrom(overload, of, value)],
      },
    ]
  },
})
