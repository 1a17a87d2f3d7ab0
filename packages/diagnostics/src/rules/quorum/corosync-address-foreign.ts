import { repairQuorum } from '@steward/causes/repairs'
import { normalizeAddress } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { corosyncAddressesOf, ownAddresses } from '../../helpers/node-addresses.ts'
import { nodeSubject } from '../../helpers/nodes.ts'

/**
 * Corosync cannot use an address that its node does not have, which looks like a broken network. Only reported while
 * the node is on but not connected, because PVE does not show addresses from sourced files or SDN fabrics.
 */
export const corosyncAddressForeign = defineRule({
  id: 'corosync-address-foreign',
  area: 'quorum',
  severity: 'critical',
  traits: { logUnit: 'corosync', node: 'unreachable' },
  causedBy: ['corosync', 'network'],
  needs: ['quorum', 'clusterNodes', 'nodeNetwork'],
  atOnce: true,
  confirmSec: 3,
  onlyInTests: 'the simulated nodes are found by their names, whatever corosync.conf says',
  fix: 'correct-corosync-address',
  repairs: [repairQuorum],
  alsoRepairedBy: ['cluster-expected', 'corosync-edit', 'corosync-repair', 'node-remove'],
  check: ({ quorum, clusterNodes, nodeNetwork }) =>
    clusterNodes.value.flatMap((member) => {
      const { node } = member
      const network = nodeNetwork.read.get(node)
      const own = network && ownAddresses(network.value)
      const isApart = quorum.value.views.some((view) => view.node === node && view.quorate === false)
      const address = corosyncAddressesOf(member).find((candidate) => own?.has(normalizeAddress(candidate)) === false)
      if (!network || !isApart || address === undefined) return []
      return [
        {
          subject: { kind: 'cluster', id: `quorum/${node}` } as const,
          params: { node, address },
          evidence: [
            evidenceFrom(clusterNodes, `address of ${node}`, address),
            evidenceFrom(network, 'addresses', [...(own ?? [])].join(', ')),
          ],
          explains: [{ kind: 'cluster', id: 'quorum' } as const, nodeSubject(node)],
        },
      ]
    }),
})
