import { openFirewall } from '@steward/causes/repairs'
import { isPveTrue } from '@steward/pve-format'
import { nameserversOf } from '@steward/verdicts/dependencies'
import { evaluateConnection, isSwitchOn, optionsOf, withoutPrefix, type Decider } from '@steward/verdicts/firewall'
import { cause, repairsFor, type Cause } from '../result.ts'
import type { NetworkFacts } from './observations.ts'

export const deciderLine = (by: Decider): string =>
  `firewall ${by.scope}: ${by.kind === 'rule' ? `rule ${by.position}` : by.kind}`

/** Stand for any host on the internet (RFC 5737, RFC 3849). Nothing is sent to them. */
const anyHost = { 4: '203.0.113.1', 6: '2001:db8:ffff::1' }

/** What PVE's firewall does to the packets that the guest sends. */
export function firewallCauses(facts: NetworkFacts): Cause[] {
  const { firewall, guest, card, topology, devices, inside } = facts
  const scope = `guest/${guest.vmid}`
  if (!firewall || !isPveTrue(card.options['firewall'])) return []
  const [datacenter, own = null] = [firewall.configs['datacenter'], firewall.configs[scope]]
  if (!datacenter || !isSwitchOn('datacenter', datacenter) || !isSwitchOn(scope, own)) return []
  const repairs = repairsFor(guest, [openFirewall], { scope })
  const usesOtherMac = devices?.length && !devices.some(({ mac }) => mac === card.mac)
  if (usesOtherMac && optionsOf(own)['macfilter'] !== '0' && !facts.passesPackets) {
    const evidence = devices.map(({ name, mac }) => `${name}: ${mac}`)
    return [cause('mac-filtered', 'likely', { card: card.key, mac: card.mac ?? '' }, { evidence, repairs })]
  }
  const address = facts.addresses[0] ?? guest.addresses[0]
  const server = inside?.nameservers?.[0]?.address ?? nameserversOf(guest, topology)?.[0]
  const needsLease = facts.lacksAddress && card.ip[0].method !== 'static'
  const tests = [
    { traffic: 'DHCP', protocol: 'udp', port: 67, sourcePort: 68, to: needsLease && '255.255.255.255', isSeen: true },
    { traffic: 'DNS', protocol: 'udp', port: 53, to: !facts.dnsAnswers && server, isSeen: facts.dnsAnswers === false },
    {
      traffic: 'HTTPS',
      protocol: 'tcp',
      port: 443,
      to: inside?.internet?.result !== 'connected' && anyHost[address?.includes(':') ? 6 : 4],
      isSeen: inside?.internet?.result === 'unreachable',
    },
  ] as const
  for (const { traffic, to, isSeen, ...packet } of tests) {
    if (!to) continue
    const from = { scope, address: address ? withoutPrefix(address) : null }
    const { answer, by } = evaluateConnection(firewall, { ...packet, from, to: { address: to, scope: null } })
    if (answer !== 'no') continue
    const impact = traffic === 'DNS' ? 'names' : traffic === 'DHCP' ? 'network' : 'outside'
    const more = { evidence: [deciderLine(by)], repairs, impact } as const
    return [cause('firewall-blocks-outgoing', isSeen ? 'certain' : 'setting', { traffic, port: packet.port }, more)]
  }
  return []
}
