import { repairQuorum } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { joinSorted } from '../../helpers/numbers.ts'

/**
 * Reports a cluster that loses quorum with the next failure. That is always true of two nodes without a QDevice, which
 * have their own rule.
 */
export const votesFragile = defineRule({
  id: 'votes-fragile',
  area: 'quorum',
  severity: 'warning',
  causedBy: ['corosync'],
  effects: { warns: ['stops-node', 'risks-vote'], scope: 'cluster' },
  needs: ['quorum'],
  confirmSec: 60,
  fix: 'bring-node-back',
  repairs: [repairQuorum],
  alsoRepairedBy: ['node-wake', 'cluster-wake', 'node-remove'],
  check: ({ quorum }) => {
    const { state, votes, mayFail, present, needed, expected, qdevice } = quorum.value
    if (state !== 'quorate' || mayFail !== 0 || votes.length < 2) return []
    if (present === null || needed === null || expected === null) return []
    const absent = votes.filter((vote) => vote.present === false).map((vote) => vote.node)
    if (votes.length === 2 && qdevice === null && absent.length === 0) return []
    return [
      {
        subject: { kind: 'cluster', id: 'votes' },
        params: {
          present,
          needed,
          expected,
          ...(absent.length === 0 ? { absent: '–', context: 'whole' } : { absent: joinSorted(absent) }),
        },
        evidence: [
          evidenceFrom(quorum, 'votes present', present),
          evidenceFrom(quorum, 'votes needed', needed),
          evidenceFrom(quorum, 'votes expected', expected),
        ],
      },
    ]
  },
})
