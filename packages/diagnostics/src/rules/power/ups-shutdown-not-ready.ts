import { isMissingInput } from '../../engine/rule-input.ts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { upsRule, upsSubject } from '../../helpers/ups.ts'

export const upsShutdownNotReady = defineRule({
  ...upsRule,
  id: 'ups-shutdown-not-ready',
  severity: 'warning',
  whenAbsent: ({ inputs: { ups } }) => (!isMissingInput(ups) && ups.value?.isAutomatic ? 'gone' : 'obsolete'),
  check({ ups }) {
    if (!ups.value?.obstacle) return []
    const { obstacle, outage } = ups.value
    return [
      {
        subject: upsSubject('token'),
        ...(outage && { severity: 'critical' as const }),
        params: { context: obstacle.reason, detail: obstacle.detail },
        evidence: [evidenceFrom({ ...ups, call: 'planned by Steward' }, 'last check', obstacle.detail)],
      },
    ]
  },
})
