import { defineRule } from '../../engine/define-rule.ts'
import { seen } from '../../engine/evidence.ts'
import { nodeSubject, readOnline } from '../../helpers/nodes.ts'
import { listed } from '../../helpers/numbers.ts'
import { enabledOf, standardOn } from '../../helpers/repositories.ts'

export const repositoryTestEnabled = defineRule({
  id: 'repository-test-enabled',
  area: 'repository',
  severity: 'notice',
  effects: 'none',
  needs: ['nodes', 'nodeRepositories'],
  fix: 'set-repositories',
  check: ({ nodes, nodeRepositories }, { profile }) =>
    readOnline(nodeRepositories, nodes).flatMap(({ node, part }) => {
      const components = enabledOf(part.value).flatMap((item) => item.Components ?? [])
      const test = new Set([
        ...standardOn(part.value).filter((handle) => /(^|-)test$/.test(handle)),
        ...components.filter((component) => component === 'pve-test' || component === 'pvetest'),
      ])
      if (test.size === 0) return []
      return [
        {
          subject: nodeSubject(node.name, 'test-repository'),
          severity: profile === 'production' ? ('warning' as const) : ('notice' as const),
          params: { node: node.name, repositories: listed(test) },
          evidence: [seen(part, 'enabled', listed(test))],
        },
      ]
    }),
})
