import { openChange } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { upsRule, upsSubject } from '../../helpers/ups.ts'

/** Nobody has started this change, so unlike any other shutdown it is notified. */
export const upsShutdownRunning = defineRule({
  ...upsRule,
  id: 'ups-shutdown-running',
  severity: 'critical',
  traits: { stopsGuests: true },
  impact: 'outage',
  fix: 'wait-for-power',
  repairs: [openChange],
  check({ ups }) {
    const run = ups.value?.shuttingDownBy ?? null
    if (run === null) return []
    return [
      {
        subject: upsSubject('shutdown'),
        params: { run },
        evidence: [evidenceFrom(ups, 'change', `R-${run}`)],
        explains: [upsSubject()],
      },
    ]
  },
})
