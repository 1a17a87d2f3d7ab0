import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { upsRule, upsSubject } from '../../helpers/ups.ts'

/** Some models ask for a new battery for a few seconds during a self-test. */
const lastsSec = 120

export const upsBatteryWorn = defineRule({
  ...upsRule,
  id: 'ups-battery-worn',
  severity: 'warning',
  check({ ups }, { passed }) {
    const since = ups.value?.wornSince ?? null
    if (since === null) return []
    return [
      {
        subject: upsSubject('battery'),
        unsure: !passed(since, lastsSec),
        evidence: [evidenceFrom(ups, 'ups.status', 'RB')],
      },
    ]
  },
})
