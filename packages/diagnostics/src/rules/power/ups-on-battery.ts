import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { upsRule, upsSubject } from '../../helpers/ups.ts'

/** A shorter outage is a flicker. */
const lastsSec = 10

export const upsOnBattery = defineRule({
  ...upsRule,
  id: 'ups-on-battery',
  severity: 'critical',
  // The power may fail again before the incident has ended.
  notification: { againOnReturn: true },
  traits: { repeats: 'power-cut' },
  impact: 'outage',
  effects: { warns: ['installs-packages'], scope: 'cluster' },
  fix: 'wait-for-power',
  check({ ups }, { passed }) {
    if (!ups.value?.outage) return []
    const { outage, isAutomatic, shuttingDownBy } = ups.value
    const { since, isOnBattery, isRehearsal, shutdownInMin, runtimeMin } = outage
    const isCounting = shutdownInMin !== null && shuttingDownBy === null
    const context = isRehearsal ? 'rehearsal' : isCounting ? 'countdown' : isAutomatic ? undefined : 'manual'
    return [
      {
        subject: upsSubject(),
        began: since,
        unsure: !isOnBattery || !passed(since, lastsSec),
        params: { minutes: shutdownInMin ?? 0, runtime: runtimeMin ?? '?', ...(context && { context }) },
        evidence: [evidenceFrom(ups, 'on battery since', since)],
      },
    ]
  },
})
