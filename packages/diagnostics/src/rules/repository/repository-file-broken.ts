import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'

export const repositoryFileBroken = defineRule({
  id: 'repository-file-broken',
  area: 'repository',
  severity: 'warning',
  causedBy: [],
  effects: {
    warns: ['installs-packages'],
    optOut: { from: 'all', reason: 'only the installation of packages uses their sources' },
  },
  traits: { isAboutRepositories: true },
  needs: ['nodes', 'nodeRepositories'],
  fix: 'set-repositories',
  repairs: { manual: 'PVE has no call that edits a repository file' },
  check: ({ nodes, nodeRepositories }) =>
    readingsOfOnlineNodes(nodeRepositories, nodes).flatMap(({ node, part }) => {
      const { errors } = part.value
      if (errors.length === 0) return []
      return [
        {
          subject: nodeSubject(node.name, 'repository-files'),
          params: {
            node: node.name,
            files: joinSorted(errors.map((item) => item.path)),
            error: errors[0]?.error ?? '',
          },
          evidence: errors.map((item) => evidenceFrom(part, item.path, item.error)),
          explains: [nodeSubject(node.name, 'aptupdate')],
        },
      ]
    }),
})
