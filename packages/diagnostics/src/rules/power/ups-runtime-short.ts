import { isMissingInput } from '../../engine/rule-input.ts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { upsRule, upsSubject, whenUpsAnswers } from '../../helpers/ups.ts'

export const upsRuntimeShort = defineRule({
  ...upsRule,
  id: 'ups-runtime-short',
  severity: 'warning',
  // The estimate follows the load, which rises during backups.
  confirmSec: 600,
  whenAbsent: (about) =>
    !isMissingInput(about.inputs.ups) && about.inputs.ups.value?.shortfall === 'unknown'
      ? 'unchecked'
      : whenUpsAnswers(about),
  check({ ups }) {
    const shortfall = ups.value?.shortfall
    if (!shortfall || shortfall === 'unknown') return []
    return [
      {
        subject: upsSubject('runtime'),
        params: shortfall,
        evidence: [evidenceFrom(ups, 'minutes until the battery is low', shortfall.batteryMin)],
      },
    ]
  },
})
