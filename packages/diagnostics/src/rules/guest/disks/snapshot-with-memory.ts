import { showSnapshots } from '@steward/causes/repairs'
import { defineRule } from '../../../engine/define-rule.ts'
import { evidenceFrom } from '../../../engine/evidence.ts'
import { guestsWithSnapshots } from '../../../helpers/snapshots.ts'

/** A snapshot with RAM saves it in a separate volume, which is larger than the guest's memory. */
export const snapshotWithMemory = defineRule({
  id: 'snapshot-with-memory',
  area: 'guest',
  severity: 'notice',
  causedBy: [],
  offIn: ['home'],
  needs: ['guests', 'snapshots'],
  fix: 'tidy-snapshots',
  repairs: [showSnapshots],
  check: (facts) =>
    guestsWithSnapshots(facts).flatMap(({ guest, part, snapshots }) => {
      const heavy = snapshots.filter((snapshot) => Boolean(snapshot.vmstate))
      if (heavy.length === 0) return []
      return [
        {
          subject: { kind: 'guest', id: guest.id },
          params: { guest: guest.id, count: heavy.length },
          evidence: heavy.map((snapshot) => evidenceFrom(part, `snapshot ${snapshot.name} vmstate`, snapshot.vmstate)),
        },
      ]
    }),
})
