import { showRepositories } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { enabledRepositoriesOf, enabledStandardRepositories } from '../../helpers/repositories.ts'

export const repositoryTestEnabled = defineRule({
  id: 'repository-test-enabled',
  area: 'repository',
  severity: 'notice',
  causedBy: [],
  effects: { optOut: { from: 'dependents', reason: 'guests and storages do not use the package sources' } },
  traits: { isAboutRepositories: true },
  needs: ['nodes', 'nodeRepositories'],
  fix: 'set-repositories',
  repairs: [showRepositories],
  check: ({ nodes, nodeRepositories }, { profile }) =>
    readingsOfOnlineNodes(nodeRepositories, nodes).flatMap(({ node, part }) => {
      const components = enabledRepositoriesOf(part.value).flatMap((item) => item.Components ?? [])
      const test = new Set([
        ...enabledStandardRepositories(part.value).filter((handle) => /(^|-)test$/.test(handle)),
        ...components.filter((component) => component === 'pve-test' || component === 'pvetest'),
      ])
      if (test.size === 0) return []
      return [
        {
          subject: nodeSubject(node.name, 'test-repository'),
          severity: profile === 'production' ? ('warning' as const) : ('notice' as const),
          params: { node: node.name, repositories: joinSorted(test) },
          evidence: [evidenceFrom(part, 'enabled', joinSorted(test))],
        },
      ]
    }),
})
