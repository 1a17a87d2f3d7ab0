import { repairQuorum } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { joinSorted } from '../../helpers/numbers.ts'

export const votesUneven = defineRule({
  id: 'votes-uneven',
  area: 'quorum',
  severity: 'notice',
  causedBy: ['corosync'],
  needs: ['quorum'],
  fix: 'even-out-votes',
  repairs: [repairQuorum],
  check: ({ quorum }) => {
    const { votes, state } = quorum.value
    if (state === 'single-node' || new Set(votes.map((vote) => vote.votes)).size < 2) return []
    return [
      {
        subject: { kind: 'cluster', id: 'vote-counts' },
        params: { votes: joinSorted(votes.map((vote) => `${vote.node}: ${vote.votes}`)) },
        evidence: votes.map((vote) => evidenceFrom(quorum, `votes of ${vote.node}`, vote.votes)),
      },
    ]
  },
})
