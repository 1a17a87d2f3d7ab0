import { showSnapshots } from '@steward/causes/repairs'
import { defineRule } from '../../../engine/define-rule.ts'
import { evidenceFrom } from '../../../engine/evidence.ts'
import { guestsWithSnapshots } from '../../../helpers/snapshots.ts'

/**
 * A snapshot keeps every block that has been overwritten since, so with age it takes more space and becomes less
 * useful.
 */
export const snapshotOld = defineRule({
  id: 'snapshot-old',
  area: 'guest',
  severity: 'notice',
  causedBy: [],
  needs: ['guests', 'snapshots'],
  settings: { age: { unit: 'days', home: 30, production: 30, min: 1, max: 3650 } },
  fix: 'tidy-snapshots',
  repairs: [showSnapshots],
  check: (facts, { now, settings }) =>
    guestsWithSnapshots(facts).flatMap(({ guest, part, snapshots }) => {
      // PVE returns a `snaptime` of 0 if the configuration has none.
      const old = snapshots.flatMap(({ name, snaptime }) =>
        snaptime && now - snaptime > settings.age * 86_400
          ? [{ name, days: Math.floor((now - snaptime) / 86_400) }]
          : [],
      )
      if (old.length === 0) return []
      return [
        {
          subject: { kind: 'guest', id: guest.id },
          params: { guest: guest.id, count: old.length, days: Math.max(...old.map((item) => item.days)) },
          evidence: old.map((item) => evidenceFrom(part, `snapshot ${item.name}`, `${item.days} days old`)),
        },
      ]
    }),
})
