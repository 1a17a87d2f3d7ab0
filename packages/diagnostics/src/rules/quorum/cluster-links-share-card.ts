import { repairQuorum } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import type { PveConfigNode, NetworkInterface } from '../../engine/rule-input.ts'
import { physicalCardsOf } from '@steward/verdicts/dependencies'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'

/**
 * Two corosync links over one network card fail together. The API returns the links' configured addresses, but not
 * their state, which only `corosync-cfgtool` shows.
 */
export const clusterLinksShareCard = defineRule({
  id: 'cluster-links-share-card',
  area: 'quorum',
  severity: 'notice',
  causedBy: ['corosync', 'network'],
  needs: ['clusterNodes', 'nodes', 'nodeNetwork'],
  fix: 'separate-corosync-links',
  repairs: [repairQuorum],
  learnMore: 'https://pve.proxmox.com/wiki/Cluster_Manager#pvecm_redundancy',
  check: ({ clusterNodes, nodes, nodeNetwork }) =>
    readingsOfOnlineNodes(nodeNetwork, nodes).flatMap(({ node, part }) => {
      const member = clusterNodes.value.find((candidate) => candidate.node === node.name)
      const links = member ? linksOf(member, part.value.interfaces) : []
      const [first] = links
      // A link whose card is unknown may be using a different one.
      if (!first || links.length < 2 || links.some(({ card }) => card === null || card !== first.card)) return []
      return [
        {
          subject: nodeSubject(node.name, 'links'),
          params: {
            node: node.name,
            card: first.card ?? '',
            addresses: joinSorted(links.map(({ address }) => address)),
          },
          evidence: [
            ...links.map(({ key, address }) => evidenceFrom(clusterNodes, `${key} of ${node.name}`, address)),
            evidenceFrom(part, 'card under all of them', first.card),
          ],
        },
      ]
    }),
})

type Link = { key: string; address: string; card: string | null }

function linksOf(member: PveConfigNode, interfaces: readonly NetworkInterface[]): Link[] {
  return Object.entries(member).flatMap(([key, address]) => {
    if (!/^ring\d_addr$/.test(key) || typeof address !== 'string' || address === '') return []
    const own = interfaces.find((item) => item.address === address || item.address6 === address)
    const cards = own ? physicalCardsOf(own.iface, interfaces) : []
    // A bond of several cards still works if one fails.
    return [{ key, address, card: cards.length === 1 ? (cards[0] ?? null) : null }]
  })
}
