import { rangeContains } from '@steward/pve-format'
import { isSameAddress, networkFaultsOf, type Card, type NetworkFault } from '@steward/verdicts/dependencies'
import { hasJustStarted, type SymptomFacts } from '../facts.ts'
import type { Cause } from '../result.ts'
import { describeNetworkFault } from './setting-faults.ts'

type Device = { name: string; mac: string | null; isUp?: boolean; addresses: readonly string[] }

/** What was seen of the guest's main card, which confirms or refutes what its settings suggest. */
export type NetworkFacts = SymptomFacts & {
  card: Card
  faults: readonly NetworkFault[]
  /** The guest's own list of its interfaces, without addresses that only work on the link. */
  devices: readonly Device[] | undefined
  device: Device | undefined
  /** Those of the card, and of bridges and VLANs on it. */
  addresses: readonly string[]
  lacksAddress: boolean
  gatewayAnswers: boolean | undefined
  dnsAnswers: boolean | undefined
  /** Steward has had a reply from one of the guest's addresses. */
  isReached: boolean
  /** Whether packets pass its port and bridge; undefined if nothing shows it. */
  passesPackets: boolean | undefined
}

const isRoutable = (address: string): boolean =>
  !['169.254.0.0/16', 'fe80::/10', '127.0.0.0/8', '::1'].some((range) =>
    rangeContains(range, address.replace(/[/%].*/, '')),
  )

export function devicesOf({ inside, interfaces }: SymptomFacts): Device[] | undefined {
  const listed = interfaces?.map((item) => ({
    name: item.name,
    mac: (item['hardware-address'] ?? item.hwaddr)?.toUpperCase() ?? null,
    addresses:
      item['ip-addresses']?.map((own) => own['ip-address']) ?? [item.inet, item.inet6].flatMap((own) => own ?? []),
  }))
  return (inside?.interfaces ?? listed)
    ?.filter(({ name }) => !/^lo\d*$|^Loopback/.test(name))
    .map((device) => ({ ...device, addresses: device.addresses.filter(isRoutable) }))
}

function anyAnswers(probes: readonly { answers: boolean | null }[] | null | undefined): boolean | undefined {
  if (probes?.some(({ answers }) => answers)) return true
  return probes?.length && probes.every(({ answers }) => answers === false) ? false : undefined
}

/** Whether the page's link leads to the guest itself, and not to a proxy. */
export const isOwnPage = (facts: SymptomFacts): boolean =>
  [...facts.guest.addresses, ...(devicesOf(facts) ?? []).flatMap(({ addresses }) => addresses)].some((address) =>
    isSameAddress(address, facts.page?.address ?? null),
  )

export function observeNetwork(facts: SymptomFacts, card: Card): NetworkFacts {
  const { guest, topology, inside, page } = facts
  const devices = devicesOf(facts)
  const own = devices?.filter(({ mac, name }) => mac === card.mac || name === card.options['name']) ?? []
  const bridges = devices?.filter(({ name }) => /^(br\d|br-lan|vmbr|bridge|bond|ppp|vEthernet)/.test(name)) ?? []
  const addresses = [...own, ...bridges].flatMap((device) => device.addresses)
  const wantsIpv4 = card.ip[0].method === 'automatic' || card.ip[0].method === 'static'
  const lacksAddress =
    own.length > 0 && !hasJustStarted(facts) && !addresses.some((address) => !wantsIpv4 || !address.includes(':'))
  // A working IPv6 router does not help a guest whose IPv4 gateway is wrong.
  const ipv4Gateways = inside?.gateways?.filter(({ address }) => !address?.includes(':'))
  const gatewayAnswers = anyAnswers(ipv4Gateways?.length ? ipv4Gateways : inside?.gateways)
  const isReached =
    page !== undefined &&
    (page.opens || (isOwnPage(facts) && (page.status !== null || page.failure === 'refused' || page.failure === 'tls')))
  const remoteServers = inside?.nameservers?.filter(
    ({ address }) => isRoutable(address) && !addresses.some((mine) => isSameAddress(mine, address)),
  )
  // If Steward has never reached the page, the fault may lie in its own network.
  const isSilent = page !== undefined && isOwnPage(facts) && facts.row.pageCheck?.state !== 'never-reached'
  const passes = isReached || gatewayAnswers === true || anyAnswers(remoteServers) === true
  return {
    ...facts,
    card,
    faults: networkFaultsOf(guest, topology),
    devices,
    device: own[0],
    addresses,
    lacksAddress,
    gatewayAnswers,
    dnsAnswers: anyAnswers(inside?.nameservers),
    isReached,
    passesPackets: passes || (gatewayAnswers === false || lacksAddress || isSilent ? false : undefined),
  }
}

/**
 * The causes for these faults in the settings. `works` is what was seen of the main card: true refutes its faults, and
 * false confirms them. Nothing was seen of other cards, and the guest may not need them.
 */
export const settingCauses = (facts: NetworkFacts, ids: readonly NetworkFault['id'][], works?: boolean): Cause[] =>
  facts.faults
    .filter(({ id }) => ids.includes(id))
    .flatMap((fault): Cause[] => {
      const found = describeNetworkFault(fault, facts)
      if (fault.card.key !== facts.card.key)
        return [{ ...found, impact: 'other', strength: found.strength === 'setting' ? 'setting' : 'aside' }]
      return works ? [] : [works === false ? { ...found, strength: 'certain' } : found]
    })
