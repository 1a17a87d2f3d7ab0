import { showSnapshots } from '@steward/causes/repairs'
import { defineRule } from '../../../engine/define-rule.ts'
import { evidenceFrom } from '../../../engine/evidence.ts'
import { joinSorted } from '../../../helpers/numbers.ts'
import { guestsWithSnapshots } from '../../../helpers/snapshots.ts'

/** Each snapshot makes a qcow2 file slower, because every write goes through the chain. */
export const snapshotsMany = defineRule({
  id: 'snapshots-many',
  area: 'guest',
  severity: 'notice',
  causedBy: [],
  needs: ['guests', 'snapshots'],
  settings: { most: { unit: 'count', home: 5, production: 5, min: 1, max: 500 } },
  fix: 'tidy-snapshots',
  repairs: [showSnapshots],
  check: (facts, { settings }) =>
    guestsWithSnapshots(facts)
      .filter(({ snapshots }) => snapshots.length > settings.most)
      .map(({ guest, part, snapshots }) => ({
        subject: { kind: 'guest', id: guest.id },
        params: { guest: guest.id, count: snapshots.length },
        evidence: [evidenceFrom(part, 'snapshots', joinSorted(snapshots.map((snapshot) => snapshot.name)))],
      })),
})
