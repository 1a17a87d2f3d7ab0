import { repairQuorum } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { sortByName, joinSorted } from '../../helpers/numbers.ts'

export const clusterViewsUnasked = defineRule({
  id: 'cluster-views-unasked',
  area: 'quorum',
  severity: 'notice',
  causedBy: [],
  needs: ['quorum'],
  confirmSec: 300,
  fix: 'add-addresses',
  repairs: [repairQuorum],
  check: ({ quorum }) => {
    const unasked = sortByName(quorum.value.views, (view) => view.node).filter((view) => view.notAsked === 'no-address')
    if (unasked.length === 0 || quorum.value.state === 'single-node') return []
    return [
      {
        subject: { kind: 'cluster', id: 'views' },
        params: { nodes: joinSorted(unasked.map((view) => view.node)), count: unasked.length },
        evidence: unasked.map((view) => evidenceFrom(quorum, `view of ${view.node}`, 'no address')),
      },
    ]
  },
})
