import { useFreeRepositories } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'

/** Only reports a subscription that has lapsed. Having none is fine. */
export const subscriptionExpired = defineRule({
  id: 'subscription-expired',
  area: 'repository',
  severity: 'warning',
  causedBy: [],
  effects: {
    warns: ['installs-packages'],
    optOut: { from: 'all', reason: 'only the installation of packages uses their sources' },
  },
  needs: ['nodes', 'nodeSubscription'],
  fix: 'check-subscription',
  repairs: [useFreeRepositories],
  check: ({ nodes, nodeSubscription }) =>
    readingsOfOnlineNodes(nodeSubscription, nodes).flatMap(({ node, part }) => {
      const { status, nextduedate, message } = part.value
      if (status !== 'expired' && status !== 'invalid' && status !== 'suspended') return []
      return [
        {
          subject: nodeSubject(node.name, 'subscription'),
          params: { node: node.name, status, due: nextduedate ?? '–' },
          evidence: [
            evidenceFrom(part, 'status', status),
            evidenceFrom(part, 'nextduedate', nextduedate),
            evidenceFrom(part, 'message', message),
          ],
          explains: [nodeSubject(node.name, 'enterprise')],
        },
      ]
    }),
})
