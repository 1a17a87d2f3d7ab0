import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/** With a full disk, Steward keeps polling, but refuses changes and stores no history. */
export const stewardDiskFull = defineRule({
  id: 'steward-disk-full',
  area: 'steward',
  severity: 'critical',
  causedBy: [],
  needs: ['ownData'],
  atOnce: true,
  onlyInTests: 'the disk is not part of a simulated world',
  fix: 'free-steward-disk',
  repairs: { manual: 'Steward does not change its own host' },
  check: ({ ownData }) => {
    const { fullFolder } = ownData.value
    if (fullFolder === null) return []
    return [
      {
        subject: { kind: 'steward', id: 'data/disk' },
        params: { path: fullFolder },
        evidence: [evidenceFrom(ownData, 'path', fullFolder)],
      },
    ]
  },
})
