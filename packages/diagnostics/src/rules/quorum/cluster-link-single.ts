import { repairQuorum } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput } from '../../engine/rule-input.ts'
import { sortByName, joinSorted } from '../../helpers/numbers.ts'

export const clusterLinkSingle = defineRule({
  id: 'cluster-link-single',
  area: 'quorum',
  severity: 'notice',
  causedBy: ['corosync'],
  // Most homes have only one network.
  offIn: ['home'],
  needs: ['clusterNodes'],
  wants: ['haResources'],
  fix: 'add-corosync-link',
  repairs: [repairQuorum],
  learnMore: 'https://pve.proxmox.com/wiki/Cluster_Manager#pvecm_redundancy',
  check: ({ clusterNodes, haResources }) => {
    const nodes = sortByName(clusterNodes.value, (node) => node.node)
    const single = nodes.filter((node) => linksOf(node) === 1).map((node) => node.node)
    if (nodes.length < 2 || single.length === 0) return []
    const hasHa = !isMissingInput(haResources) && haResources.value.length > 0
    return [
      {
        subject: { kind: 'cluster', id: 'links' },
        params: { nodes: joinSorted(single), count: single.length, ...(hasHa && { context: 'ha' }) },
        evidence: nodes.map((node) => evidenceFrom(clusterNodes, `links of ${node.node}`, linksOf(node))),
      },
    ]
  },
})

const linksOf = (node: object) =>
  Object.entries(node).filter(([key, value]) => /^ring\d_addr$/.test(key) && typeof value === 'string' && value !== '')
    .length
