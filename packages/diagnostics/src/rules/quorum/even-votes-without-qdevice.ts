import { form, repairQuorum } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/**
 * If a cluster with an even number of votes splits in half, both halves stop. This rule covers four nodes and more; two
 * nodes have their own.
 */
export const evenVotesWithoutQdevice = defineRule({
  id: 'even-votes-without-qdevice',
  area: 'quorum',
  severity: 'notice',
  impact: 'advice',
  causedBy: ['corosync'],
  needs: ['quorum'],
  confirmSec: 300,
  fix: 'add-qdevice',
  repairs: [form('add-qdevice', 'qdevice-setup'), repairQuorum],
  check: ({ quorum }) => {
    const { state, votes, qdevice } = quorum.value
    const sum = votes.reduce((total, vote) => total + vote.votes, 0)
    if (state === 'single-node' || qdevice !== null || votes.length < 4 || sum % 2 !== 0) return []
    return [
      {
        subject: { kind: 'cluster', id: 'qdevice' },
        params: { nodes: votes.length, votes: sum, half: sum / 2 },
        evidence: [evidenceFrom(quorum, 'nodes', votes.length), evidenceFrom(quorum, 'votes', sum)],
      },
    ]
  },
})
