import { normalizeAddress, parseNodeInterface } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import type { NodeNetwork, PveConfigNode } from '../../engine/rule-input.ts'
import { nodeSubject } from '../../helpers/nodes.ts'

/** Host names are skipped, because only the nodes can resolve them. */
const addressesOf = (member: PveConfigNode): string[] =>
  Object.entries(member).flatMap(([key, value]) =>
    /^ring\d_addr$/.test(key) && typeof value === 'string' && /^[\d.]+$|:/.test(value) ? [value] : [],
  )

/** A node's configured addresses; null if the list may be incomplete, because DHCP is used or changes are pending. */
function ownAddresses({ interfaces, changes }: NodeNetwork): Set<string | null> | null {
  const all = interfaces.map(parseNodeInterface)
  if (changes || all.some(({ automatic, automatic6 }) => automatic || automatic6)) return null
  const cidrs = all.flatMap(({ settings }) => [settings['cidr'] ?? [], settings['cidr6'] ?? []].flat())
  return new Set(cidrs.map((cidr) => normalizeAddress(cidr.split('/')[0] ?? '')))
}

/**
 * Corosync cannot use an address that its node does not have, which looks like a broken network. Only reported while
 * the node is on but not connected, because PVE does not show addresses from sourced files or SDN fabrics.
 */
export const corosyncAddressForeign = defineRule({
  id: 'corosync-address-foreign',
  area: 'quorum',
  severity: 'critical',
  needs: ['quorum', 'clusterNodes', 'nodeNetwork'],
  atOnce: true,
  confirmSec: 3,
  onlyInTests: 'the simulated nodes are found by their names, whatever corosync.conf says',
  fix: 'correct-corosync-address',
  check: ({ quorum, clusterNodes, nodeNetwork }) =>
    clusterNodes.value.flatMap((member) => {
      const { node } = member
      const network = nodeNetwork.read.get(node)
      const own = network && ownAddresses(network.value)
      const isApart = quorum.value.views.some((view) => view.node === node && view.quorate === false)
      const address = addressesOf(member).find((one) => own?.has(normalizeAddress(one)) === false)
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
