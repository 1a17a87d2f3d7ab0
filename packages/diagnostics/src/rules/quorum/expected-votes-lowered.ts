import { repairQuorum } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/** `pvecm expected` lasts until the membership changes; `two_node` in corosync.conf looks the same but is permanent. */
export const expectedVotesLowered = defineRule({
  id: 'expected-votes-lowered',
  area: 'quorum',
  severity: 'warning',
  causedBy: [],
  effects: { warns: ['stops-node'], scope: 'cluster' },
  needs: ['quorum'],
  // The votes are already debounced: they only change after two readings.
  atOnce: true,
  fix: 'raise-expected-votes',
  repairs: [repairQuorum],
  alsoRepairedBy: ['node-wake', 'cluster-wake', 'cluster-expected', 'corosync-edit', 'corosync-repair', 'node-remove'],
  check: ({ quorum }) => {
    const { expectedLowered, expected, present } = quorum.value
    if (!expectedLowered) return []
    return [
      {
        subject: { kind: 'cluster', id: 'expected-votes' },
        params: { expected: expected ?? 0, present: present ?? 0 },
        evidence: [
          evidenceFrom(quorum, 'votes configured', expected),
          evidenceFrom(quorum, 'votes present and enough', present),
        ],
        explains: [{ kind: 'cluster', id: 'votes' }],
      },
    ]
  },
})
