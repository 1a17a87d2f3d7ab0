import { useFreeRepositories } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { enabledRepositoriesOf, isPveRepository, enabledStandardRepositories } from '../../helpers/repositories.ts'

/** PVE only counts its own servers as "standard", so a mirror is recognized by its components. */
export const repositoryNoneEnabled = defineRule({
  id: 'repository-none-enabled',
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
  repairs: [useFreeRepositories],
  learnMore: 'https://pve.proxmox.com/wiki/Package_Repositories',
  check: ({ nodes, nodeRepositories }) =>
    readingsOfOnlineNodes(nodeRepositories, nodes).flatMap(({ node, part }) => {
      const standard = enabledStandardRepositories(part.value).filter((handle) => !handle.startsWith('ceph'))
      const enabled = enabledRepositoriesOf(part.value)
      const unreadable = part.value.errors.length > 0 || part.value.files.length === 0
      if (unreadable || standard.length > 0 || enabled.some(isPveRepository)) return []
      return [
        {
          subject: nodeSubject(node.name, 'repositories'),
          params: { node: node.name, enabled: enabled.length },
          evidence: [
            evidenceFrom(part, 'repositories of PVE that are enabled', 0),
            evidenceFrom(part, 'enabled', enabled.length),
          ],
        },
      ]
    }),
})
