import { editHostsFile } from '@steward/causes/repairs'
import { isIpAddress, normalizeAddress } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { corosyncAddressesOf, ownAddresses } from '../../helpers/node-addresses.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'

/**
 * pmxcfs resolves the node's name when it starts, and the other members call that address. Corosync has its own, so a
 * node with a wrong /etc/hosts is online all the same.
 */
export const nodeAddressForeign = defineRule({
  id: 'node-address-foreign',
  area: 'network',
  severity: 'warning',
  causedBy: ['network'],
  needs: ['nodes', 'clusterNodes', 'nodeNetwork'],
  // While an address is being changed, the three inputs are read at different times.
  confirmSec: 30,
  onlyInTests: 'the simulated nodes do not take their address from /etc/hosts',
  fix: 'correct-hosts-file',
  repairs: [editHostsFile],
  check: ({ nodes, clusterNodes, nodeNetwork }) =>
    readingsOfOnlineNodes(nodeNetwork, nodes).flatMap(({ node: { name, address }, part }) => {
      const member = clusterNodes.value.find(({ node }) => node === name)
      const own = ownAddresses(part.value)
      if (!member || !own?.size || address === null || !isIpAddress(address)) return []
      const isOwn = (candidate: string) => own.has(normalizeAddress(candidate))
      // A list that lacks an address of corosync is outdated, or misses the interfaces of sourced files.
      if (isOwn(address) || !corosyncAddressesOf(member).every(isOwn)) return []
      return [
        {
          subject: nodeSubject(name, 'address'),
          params: { node: name, address },
          evidence: [evidenceFrom(nodes, 'address', address), evidenceFrom(part, 'addresses', [...own].join(', '))],
        },
      ]
    }),
})
