import { defineRule } from '../../engine/define-rule.ts'
import { seen } from '../../engine/evidence.ts'
import { nodeSubject, readOnline } from '../../helpers/nodes.ts'
import { listed } from '../../helpers/numbers.ts'

export const repositoryFileBroken = defineRule({
  id: 'repository-file-broken',
  area: 'repository',
  severity: 'warning',
  effects: { warns: ['installs-packages'] },
  needs: ['nodes', 'nodeRepositories'],
  fix: 'set-repositories',
  check: ({ nodes, nodeRepositories }) =>
    readOnline(nodeRepositories, nodes).flatMap(({ node, part }) => {
      const { errors } = part.value
      if (errors.length === 0) return []
      return [
        {
          subject: nodeSubject(node.name, 'repository-files'),
          params: { node: node.name, files: listed(errors.map((item) => item.path)), error: errors[0]?.error ?? '' },
          evidence: errors.map((item) => seen(part, item.path, item.error)),
          explains: [nodeSubject(node.name, 'aptupdate')],
        },
      ]
    }),
})
