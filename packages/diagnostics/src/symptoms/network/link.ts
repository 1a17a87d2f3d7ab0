import { chooseBridge, editNetwork, replugCard, setCardModel, setVlanTag } from '@steward/causes/repairs'
import { isLoopback, formatSpeed, isOnLink, isPveTrue } from '@steward/pve-format'
import {
  addressedCardsOf,
  cardDependencies,
  isPortMissing,
  isSameAddress,
  isSameSegment,
  physicalCardsOf,
  serviceAt,
  type Card,
  type TopologyGuest,
} from '@steward/verdicts/dependencies'
import { hasJustStarted, isWindows, uptimeOf, type SymptomFacts } from '../facts.ts'
import {
  cause,
  failedOr,
  notChecked,
  notInUse,
  ok,
  repairsFor,
  settingLines,
  type Cause,
  type Outcome,
} from '../result.ts'
import { text, localize } from '../text.ts'
import { firewallCauses } from './firewall.ts'
import { settingCauses, type NetworkFacts } from './observations.ts'
import { segmentName } from './setting-faults.ts'
import { isHangOf } from '../../rules/network/network-card-hangs.ts'

/** An older report may show what has been repaired since, and miss what has broken. */
const freshReportSec = 120
export const hasFreshReport = ({ report, now }: SymptomFacts): boolean =>
  report !== undefined && now - report.readAt <= freshReportSec

const interfacesOf = ({ guest, topology }: SymptomFacts) => topology.nodes.get(guest.node)?.interfaces ?? []
const bridgeOf = (facts: NetworkFacts) => interfacesOf(facts).find(({ iface }) => iface === facts.card.bridge)

/** The other guests on the card's bridge and VLAN, whether they run or not. */
export const guestsOnSegment = ({ guest, card, topology }: NetworkFacts): TopologyGuest[] =>
  topology.guests.filter(
    ({ vmid, node, config }) =>
      vmid !== guest.vmid &&
      node === guest.node &&
      addressedCardsOf(config).some((other) => isSameSegment(other, card)),
  )

export function uplinkSpeedOf(facts: SymptomFacts, { bridge }: Card): number | null {
  const ports = physicalCardsOf(bridge ?? '', interfacesOf(facts))
  const links = facts.report?.links.filter(({ name, hasCarrier }) => hasCarrier && ports.includes(name)) ?? []
  return Math.max(0, ...links.map(({ speedMbit }) => speedMbit ?? 0)) || null
}

function driverCauses(facts: NetworkFacts): Cause[] {
  const { guest, card, devices, device, status, passesPackets } = facts
  if (guest.kind === 'lxc' || card.isDisconnected || passesPackets || device || hasJustStarted(facts)) return []
  const sendsNothing = status?.netout === 0
  const isMissing = devices
    ? sendsNothing || devices.length === 0
    : sendsNothing && isWindows(facts) && card.model === 'virtio'
  if (!isMissing) return []
  const repairs = setCardModel(guest.vmid, card.key, card.model === 'virtio' ? 'e1000' : 'virtio')
  const values = { card: card.key, model: card.model ?? '' }
  return [
    cause('card-without-driver', devices ? 'certain' : 'likely', values, {
      evidence: settingLines(guest, card.key),
      repairs,
    }),
  ]
}

export function checkCard(facts: NetworkFacts): Outcome {
  const isCutOff = addressedCardsOf(facts.guest.config).every(({ isDisconnected }) => isDisconnected)
  const disconnected = settingCauses(
    facts,
    ['card-disconnected'],
    isCutOff || facts.passesPackets === false ? false : undefined,
  )
  return failedOr(
    [...disconnected, ...driverCauses(facts), ...firewallCauses(facts)],
    ok(localize('connected'), text(facts.card.key)),
  )
}

/** With the firewall, a bridge of its own lies between the card and PVE's (pve-common: src/PVE/Network.pm, tap_plug). */
function detachedPortCauses(facts: NetworkFacts): Cause[] {
  const { guest, report, now } = facts
  if (!report || report.readAt < now - uptimeOf(facts)) return []
  return addressedCardsOf(guest.config).flatMap(({ key, bridge, isDisconnected, options }) => {
    const isMain = key === facts.card.key
    if (isDisconnected || bridge === null || (isMain && facts.passesPackets)) return []
    const names = [`${guest.kind === 'lxc' ? 'veth' : 'tap'}${guest.vmid}i${key.slice(3)}`]
    if (isPveTrue(options['firewall'])) names.push(`fwpr${guest.vmid}p${key.slice(3)}`)
    const port = report.links.find(({ name, master }) => names.includes(name) && master === null)?.name
    if (!port || (!hasFreshReport(facts) && facts.passesPackets !== false)) return []
    const strength = !isMain ? 'aside' : hasFreshReport(facts) ? 'certain' : 'likely'
    return cause(
      'port-detached',
      strength,
      { port, bridge },
      { evidence: [`${port}: no master`], repairs: replugCard(guest.vmid, key) },
    )
  })
}

export function checkBridge(facts: NetworkFacts): Outcome {
  const { guest, card, report, passesPackets, isReached } = facts
  const values = { node: guest.node, bridge: card.bridge ?? '', tag: card.tag ?? '' }
  const causes = [
    ...settingCauses(facts, ['bridge-missing', 'vlan-not-on-bridge'], passesPackets),
    // A Linux router answers ARP for each of its addresses on all its cards.
    ...settingCauses(facts, ['subnet-elsewhere'], isReached || (facts.dnsAnswers !== false && passesPackets)),
    ...detachedPortCauses(facts),
  ]
  // ARP still passes, so a gateway that answers does not refute this.
  if (report?.dockerDropsForwarding && !isReached && !facts.dnsAnswers) {
    const isSeen = facts.dnsAnswers === false || passesPackets === false
    if (isSeen || hasFreshReport(facts))
      causes.push(
        cause('docker-on-node', isSeen ? 'likely' : 'setting', values, { evidence: ['docker0', ':FORWARD DROP'] }),
      )
  }
  const bridge = bridgeOf(facts)
  const isAlone = causes.length === 0 && !passesPackets && guestsOnSegment(facts).length === 0
  const uplink = cardDependencies(card, facts.topology.nodes.get(guest.node)).find(({ kind }) => kind === 'uplink')
  const evidence = settingLines(guest, card.key)
  if (isAlone && bridge?.type === 'bridge' && !bridge.bridge_ports && !bridge.cidr && !bridge.cidr6) {
    const repairs = repairsFor(guest, [chooseBridge], { nic: card.key })
    causes.push(
      cause('bridge-isolated', passesPackets === false ? 'certain' : 'setting', values, { evidence, repairs }),
    )
  } else if (isAlone && card.tag !== null && uplink?.state !== 'failed' && facts.device?.isUp !== false) {
    if (facts.gatewayAnswers === false || (facts.lacksAddress && card.ip[0].method === 'automatic'))
      causes.push(
        cause('vlan-not-carried', 'likely', values, { evidence, repairs: setVlanTag(guest.vmid, card.key, null) }),
      )
  }
  const name = text(segmentName(card))
  return failedOr(causes, passesPackets || (bridge && hasFreshReport(facts)) ? ok(name) : notChecked(name))
}

/** For a guest whose gateway is the node itself. */
function forwardingCauses(facts: NetworkFacts, { cidr, gateway }: Card['ip'][number]): Cause[] {
  const { guest, card, topology, report, inside, gatewayAnswers, dnsAnswers } = facts
  const internet = inside?.internet?.result
  if (internet === 'connected') return []
  const isSix = gateway?.includes(':')
  const setting = isSix ? 'net.ipv6.conf.all.forwarding' : 'net.ipv4.ip_forward'
  const values = { node: guest.node, bridge: card.bridge ?? '' }
  const isBeyond = ({ address }: { address: string }) =>
    !isLoopback(address) &&
    !facts.faults.some(({ id }) => id === 'dns-unusable') &&
    address.includes(':') === isSix &&
    isOnLink(address, cidr ?? '') === false &&
    serviceAt('dns', address, topology).state !== 'failed'
  if (inside?.nameservers?.some((server) => server.answers && isBeyond(server))) return []
  const silent = (gatewayAnswers && dnsAnswers === false && inside?.nameservers?.filter(isBeyond)) || []
  // Only of the node's own servers is it known that they work.
  const isSeen = silent.some(({ address }) => topology.nodes.get(guest.node)?.nameservers?.includes(address))
  const isConfirmed = internet || (silent.length > 0 && hasFreshReport(facts))
  // The report has only the rules for IPv4.
  if (!isSix && report?.hasNat === false && (!isSeen || hasFreshReport(facts)))
    return [cause('no-way-out', isConfirmed ? 'likely' : 'setting', values)]
  return isSeen ? [cause('node-not-forwarding', 'likely', { ...values, setting })] : []
}

export function checkUplink(facts: NetworkFacts): Outcome {
  const { guest, card, topology, passesPackets } = facts
  const bridge = bridgeOf(facts)
  if (bridge?.type !== 'bridge') return notChecked()
  const uplink = cardDependencies(card, topology.nodes.get(guest.node)).find(({ kind }) => kind === 'uplink')
  const values = { node: guest.node, bridge: bridge.iface, ports: uplink?.id ?? '' }
  const more = {
    evidence: [`${bridge.iface} bridge_ports: ${bridge.bridge_ports ?? ''}`],
    repairs: repairsFor(guest, [editNetwork]),
  }
  if (!uplink) {
    const causes = card.ip
      .filter(({ gateway }) => [bridge.cidr, bridge.cidr6].some((own) => own && isSameAddress(gateway, own)))
      .flatMap((ip) => forwardingCauses(facts, ip))
      .map((found) => ({ ...found, ...more }))
    return failedOr(causes, notInUse(localize('none')))
  }
  const ports = physicalCardsOf(bridge.iface, interfacesOf(facts))
  const hang = facts.problems?.find((problem) => isHangOf(problem, ports))
  const causes: Cause[] = []
  const isFresh = hasFreshReport(facts)
  if (ports.every((port) => isPortMissing(port, interfacesOf(facts))))
    causes.push(cause('uplink-missing', passesPackets ? 'aside' : 'certain', values, more))
  else if (uplink.state === 'failed' && (isFresh || !passesPackets))
    causes.push(
      cause('uplink-down', isFresh ? 'certain' : 'likely', values, { evidence: [`${uplink.id}: NO-CARRIER`] }),
    )
  else if (passesPackets === false && hang)
    causes.push(cause('uplink-hangs', 'likely', values, { ...more, repairs: hang.repairs ?? [] }))
  else if (!passesPackets && ports.every((port) => port.startsWith('wl')))
    causes.push(cause('uplink-wireless', 'likely', values, more))
  const speed = uplinkSpeedOf(facts, card)
  const note = localize('uplink-on-node', { uplink: uplink.id, node: guest.node })
  const hasLink = uplink.state === 'ok' && (isFresh || passesPackets)
  return failedOr(causes, hasLink ? ok(speed ? text(formatSpeed(speed)) : localize('link-up'), note) : notChecked(note))
}
