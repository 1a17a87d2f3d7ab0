import { defineRule } from '../../engine/define-rule.ts'
import { seen } from '../../engine/evidence.ts'

/**
 * For four nodes and more: if the cluster splits in half, both halves stop. Two nodes are worse, and have their own
 * rule.
 */
export const evenVotesWithoutQdevice = defineRule({
  id: 'even-votes-without-qdevice',
  area: 'quorum',
  severity: 'notice',
  needs: ['quorum'],
  confirmSec: 300,
  fix: 'add-qdevice',
  check: ({ quorum }) => {
    const { state, votes, qdevice } = quorum.value
    const sum = votes.reduce((total, vote) => total + vote.votes, 0)
    if (state === 'single-node' || qdevice !== null || votes.length < 4 || sum % 2 !== 0) return []
    return [
      {
        subject: { kind: 'cluster', id: 'qdevice' },
        params: { nodes: votes.length, votes: sum, half: sum / 2 },
        evidence: [seen(quorum, 'nodes', votes.length), seen(quorum, 'votes', sum)],
      },
    ]
  },
})
