import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { upsRule, upsSubject } from '../../helpers/ups.ts'

/** A NUT server is away for a while when its host reboots. */
const lastsSec = 120

export const upsNotAnswering = defineRule({
  ...upsRule,
  id: 'ups-not-answering',
  severity: 'warning',
  check({ ups }, { passed }) {
    if (!ups.value?.failure) return []
    const { name, host, failure, gap, shuttingDownBy } = ups.value
    // It has answered that it is off or bypassed, which has its own problem.
    if (gap && failure.reason === 'no-status') return []
    return [
      {
        subject: upsSubject('connection'),
        // The NUT server may be on a node, or have gone off with them.
        unsure: !passed(failure.since, lastsSec) || shuttingDownBy !== null,
        params: { ups: name, host, context: failure.reason },
        evidence: [evidenceFrom(ups, 'no reading since', failure.since)],
      },
    ]
  },
})
