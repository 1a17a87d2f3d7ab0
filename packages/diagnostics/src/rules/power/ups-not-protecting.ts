import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { upsRule, upsSubject } from '../../helpers/ups.ts'

/** Some models pass through these states in a self-test, and a printer overloads a UPS for a moment. */
const lastsSec = 60

export const upsNotProtecting = defineRule({
  ...upsRule,
  id: 'ups-not-protecting',
  severity: 'warning',
  check({ ups }, { passed }) {
    if (!ups.value?.gap) return []
    const { gap, outage, shuttingDownBy } = ups.value
    return [
      {
        subject: upsSubject('output'),
        ...(outage && { severity: 'critical' as const }),
        // NUT switches the outlets off at the end of a shutdown.
        unsure: !passed(gap.since, lastsSec) || shuttingDownBy !== null,
        params: { context: gap.reason },
        evidence: [evidenceFrom(ups, 'ups.status', gap.reason)],
      },
    ]
  },
})
