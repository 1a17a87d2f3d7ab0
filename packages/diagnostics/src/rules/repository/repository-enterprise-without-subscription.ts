import { useFreeRepositories } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { enabledStandardRepositories } from '../../helpers/repositories.ts'

const without = new Set(['notfound', 'invalid', 'expired', 'suspended'])

export const repositoryEnterpriseWithoutSubscription = defineRule({
  id: 'repository-enterprise-without-subscription',
  area: 'repository',
  severity: 'warning',
  impact: 'advice',
  causedBy: [],
  effects: {
    warns: ['installs-packages'],
    optOut: { from: 'all', reason: 'only the installation of packages uses their sources' },
  },
  traits: { isAboutRepositories: true },
  needs: ['nodes', 'nodeRepositories', 'nodeSubscription'],
  fix: 'set-repositories',
  repairs: [useFreeRepositories],
  learnMore: 'https://pve.proxmox.com/wiki/Package_Repositories',
  check: ({ nodes, nodeRepositories, nodeSubscription }) =>
    readingsOfOnlineNodes(nodeRepositories, nodes).flatMap(({ node, part }) => {
      const subscription = nodeSubscription.read.get(node.name)
      const enterprise = enabledStandardRepositories(part.value).filter((handle) => /(^|-)enterprise$/.test(handle))
      if (!subscription || enterprise.length === 0 || !without.has(subscription.value.status)) return []
      return [
        {
          subject: nodeSubject(node.name, 'enterprise'),
          params: { node: node.name, repositories: joinSorted(enterprise), status: subscription.value.status },
          evidence: [
            evidenceFrom(part, 'enabled', joinSorted(enterprise)),
            evidenceFrom(subscription, 'subscription', subscription.value.status),
          ],
          // The missing subscription explains why updating the package lists fails.
          explains: [nodeSubject(node.name, 'aptupdate')],
        },
      ]
    }),
})
