import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { enabledRepositoriesOf, isPveRepository } from '../../helpers/repositories.ts'

const releases = ['buster', 'bullseye', 'bookworm', 'trixie', 'forky', 'duke']

/** Only Debian's and PVE's repositories are compared, because other vendors often use one suite for all releases. */
export const repositorySuitesMixed = defineRule({
  id: 'repository-suites-mixed',
  area: 'repository',
  severity: 'warning',
  causedBy: [],
  effects: {
    blocks: ['installs-packages'],
    optOut: { from: 'dependents', reason: 'guests and storages do not use the package sources' },
  },
  traits: { isAboutRepositories: true },
  needs: ['nodes', 'nodeRepositories'],
  fix: 'set-repositories',
  repairs: { manual: 'PVE has no call that edits a repository file' },
  check: ({ nodes, nodeRepositories }) =>
    readingsOfOnlineNodes(nodeRepositories, nodes).flatMap(({ node, part }) => {
      const basic = enabledRepositoriesOf(part.value).filter((item) => isPveRepository(item) || isOfDebian(item))
      const suites = new Set(basic.flatMap((item) => (item.Suites ?? []).map((suite) => suite.split(/[-/]/)[0] ?? '')))
      const mixed = releases.filter((release) => suites.has(release))
      if (mixed.length < 2) return []
      return [
        {
          subject: nodeSubject(node.name, 'suites'),
          params: { node: node.name, suites: joinSorted(mixed) },
          evidence: basic.map((item) => evidenceFrom(part, joinSorted(item.URIs ?? []), joinSorted(item.Suites ?? []))),
        },
      ]
    }),
})

const isOfDebian = (repository: { URIs?: readonly string[] | undefined; Components?: readonly string[] | undefined }) =>
  (repository.URIs ?? []).some((uri) => /^https?:\/\/([\w-]+\.)*debian\.org\//.test(uri)) ||
  (repository.Components ?? []).includes('contrib')
