import { isPrivateAddress, rangeContains } from '@steward/pve-format'
import { isSwitchOn, type Endpoint } from '@steward/verdicts/firewall'
import type { FirewallHosts, PveReader } from '../../pve-reader.ts'

/** Limits a plan's requests, because it reads the firewall of each of these guests. */
const maxGuests = 20

/**
 * The scopes of the guests that have a firewall but no known address, such as a VM without guest agent, as far as a
 * change of `scope` affects them.
 */
export async function findUnlocatedGuests(pve: PveReader, { guests }: FirewallHosts, scope: string): Promise<string[]> {
  const found: string[] = []
  for (const { vmid, node } of guests.filter(({ addresses }) => addresses.length === 0)) {
    const own = `guest/${vmid}`
    const isBelow = scope === 'datacenter' || scope === `node/${node}`
    if (scope === own || (isBelow && isSwitchOn(own, await pve.firewall.polled(own)))) found.push(own)
  }
  return found.slice(0, maxGuests)
}

/** Whether an address that belongs to no known host could be that of such a guest. */
export const mayBeGuest = ({ nodes }: FirewallHosts, { scope, address }: Endpoint): boolean =>
  scope === null &&
  address !== null &&
  (isPrivateAddress(address) ||
    nodes.some(({ interfaces }) => interfaces?.some(({ cidr }) => rangeContains(cidr, address))))
