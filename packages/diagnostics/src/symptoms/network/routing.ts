import { enableNestingAndReboot, openConsole, rebootGuest, replugCard, setCardAddress } from '@steward/causes/repairs'
import { addressedCardsOf, isSameAddress, observeCard, serviceAt } from '@steward/verdicts/dependencies'
import { hasJustStarted, lacksNesting, uptimeOf, type SymptomFacts } from '../facts.ts'
import {
  cause,
  diagnoseOther,
  failed,
  failedOr,
  notChecked,
  ok,
  repairProvider,
  repairsFor,
  settingLines,
  type Cause,
  type Outcome,
} from '../result.ts'
import { nameOf, text, localize } from '../text.ts'
import { guestsOnSegment, hasFreshReport } from './link.ts'
import { settingCauses, type NetworkFacts } from './observations.ts'
import { editAddress, gatewayRepairs } from './setting-faults.ts'

/** A stopped guest with a card on this network and on another one, where no such guest runs. */
function stoppedRouterOf(facts: NetworkFacts) {
  const routers = guestsOnSegment(facts).filter(({ config }) => addressedCardsOf(config).length > 1)
  return routers.length === 1 && routers[0]?.state === 'failed' ? routers[0] : undefined
}

/** Why the card lacks the address that it should have. */
function missingAddressCause(facts: NetworkFacts): Cause | null {
  const { guest, card, device, addresses, inside, lacksAddress, topology } = facts
  if (!device || hasJustStarted(facts)) return null
  const cidr = card.ip.find((ip) => ip.cidr && !addresses.some((own) => isSameAddress(own, ip.cidr)))?.cidr
  if (!lacksAddress && !cidr && device.isUp !== false) return null
  const evidence = [...settingLines(guest, card.addressKey), `${device.name}: ${addresses.join(' ') || '-'}`]
  const service = inside?.failedServices?.find(({ name }) =>
    /^(networking|systemd-networkd|NetworkManager)(\.service)?$/.test(name),
  )
  // A DHCP client that gets no answer also makes its service fail.
  if (service && (cidr || device.isUp === false || service.exitStatus === 226)) {
    const needsNesting = service.exitStatus === 226 && lacksNesting(facts)
    const repairs = needsNesting ? enableNestingAndReboot(guest.vmid) : repairsFor(guest, [openConsole])
    return cause('network-service-failed', 'certain', { service: service.name }, { evidence: service.log, repairs })
  }
  const isSilent = device.isUp === false || facts.status?.netout === 0
  if (isSilent && (guest.kind === 'qemu' || !cidr))
    return cause(
      'card-not-configured',
      'certain',
      { device: device.name },
      { evidence, repairs: repairsFor(guest, [openConsole]) },
    )
  if (cidr) {
    const actual = addresses.length > 0 ? addresses.join(', ') : localize('no-address')
    const canApply = guest.kind === 'lxc' || !['absent', 'disabled'].includes(inside?.cloudInit?.state ?? '')
    const more = { evidence, repairs: repairsFor(guest, canApply ? [rebootGuest, openConsole] : [openConsole]) }
    const strength = lacksAddress || facts.passesPackets === false ? 'certain' : 'aside'
    return cause(
      guest.kind === 'lxc' ? 'address-not-applied' : 'cloud-init-not-applied',
      strength,
      { cidr, actual },
      more,
    )
  }
  const router = stoppedRouterOf(facts)
  if (router)
    return cause(
      'gateway-guest-down',
      'likely',
      { other: nameOf(router) },
      { evidence, repairs: repairProvider(router, topology), impact: 'network' },
    )
  const strength = card.ip.some(({ method }) => method === 'automatic') ? 'certain' : 'likely'
  return cause(
    'dhcp-no-answer',
    strength,
    { card: card.key, bridge: card.bridge ?? '' },
    { evidence, repairs: editAddress(guest) },
  )
}

/** Debian waits five minutes for a lease, and only then starts the services that need the network. */
export function startDelayCauses(facts: SymptomFacts): Cause[] {
  const { guest, page } = facts
  return addressedCardsOf(guest.config).flatMap((card) => {
    if (card.options['ip6'] !== 'dhcp' || hasJustStarted(facts)) return []
    const { own, addresses } = observeCard(facts, card)
    if (own.length === 0 || addresses.some((address) => address.includes(':'))) return []
    const isWaiting = page ? !page.opens && uptimeOf(facts) < 600 : uptimeOf(facts) < 300
    const more = { evidence: settingLines(guest, card.key), repairs: setCardAddress(guest, card.key, { ip6: 'auto' }) }
    return cause('dhcp6-waits', isWaiting ? 'likely' : 'setting', { card: card.key }, { ...more, impact: 'other' })
  })
}

export function checkAddress(facts: NetworkFacts): Outcome {
  const { guest, card, addresses, lacksAddress } = facts
  const unset = settingCauses(facts, ['address-missing'], lacksAddress ? false : addresses.length > 0 || undefined)
  const missing = unset.length > 0 ? null : missingAddressCause(facts)
  const causes = [
    ...unset,
    ...settingCauses(facts, ['address-is-gateway', 'address-duplicate', 'mac-duplicate']),
    ...settingCauses(facts, ['subnet-unlike-neighbors'], facts.passesPackets),
    ...(missing ? [missing] : []),
    ...startDelayCauses(facts),
  ]
  const configured = card.ip[0].cidr ?? card.ip[1].cidr
  const known = addresses[0] ?? (facts.isReached ? guest.addresses[0] : undefined)
  if (known) return failedOr(causes, ok(text(known), configured ? localize('static') : undefined))
  return failedOr(causes, notChecked(configured ? text(configured) : undefined))
}

export function checkGateway(facts: NetworkFacts): Outcome {
  const { guest, card, topology, inside, gatewayAnswers } = facts
  const configured = card.ip[0].gateway ?? card.ip[1].gateway
  const gateway = inside?.gateways?.find(({ answers }) => answers === (gatewayAnswers ?? null))?.address ?? configured
  const lacksRoute = inside?.gateways?.length === 0 && !hasJustStarted(facts)
  const works = lacksRoute ? false : gatewayAnswers
  const causes = [
    ...settingCauses(facts, ['gateway-missing'], inside?.gateways?.length ? true : undefined),
    // PVE adds a route to a gateway outside the subnet, but the rest of the subnet may stay out of reach.
    ...settingCauses(
      facts,
      ['gateway-outside-subnet'],
      facts.page?.opens === false && !facts.isReached ? false : works,
    ),
    ...settingCauses(facts, ['gateway-unlike-neighbors'], works),
  ]
  const { state, provider } = gateway ? serviceAt('gateway', gateway, topology) : {}
  const evidence = [
    ...settingLines(guest, card.addressKey),
    ...(gateway && !lacksRoute ? [`default via ${gateway}`] : []),
  ]
  if (provider && provider.vmid !== guest.vmid && state === 'failed' && !gatewayAnswers) {
    const more = { evidence, repairs: repairProvider(provider, topology), source: provider.vmid }
    causes.push(
      cause('gateway-guest-down', gatewayAnswers === false ? 'certain' : 'likely', { other: nameOf(provider) }, more),
    )
  }
  if (causes.length === 0 && lacksRoute) {
    const repairs = repairsFor(guest, configured ? [rebootGuest, openConsole] : [openConsole])
    causes.push(cause('route-missing', configured ? 'certain' : 'setting', {}, { evidence, repairs }))
  }
  // Only the node's report distinguishes a detached port from a router that is off.
  if (causes.length === 0 && gateway && gatewayAnswers === false && !facts.passesPackets && !hasFreshReport(facts))
    causes.push(
      cause(
        'link-silent',
        'likely',
        { card: card.key, gateway },
        { evidence, repairs: [...replugCard(guest.vmid, card.key), ...editAddress(guest)] },
      ),
    )
  if (causes.length === 0 && gateway && gatewayAnswers === false) {
    const repairs = provider ? diagnoseOther(provider) : gatewayRepairs(facts, card, gateway.includes(':') ? 6 : 4)
    causes.push(cause('gateway-silent', 'certain', { gateway }, { evidence, repairs }))
  }
  const note = provider && !provider.isHidden ? nameOf(provider) : gateway ? text(gateway) : undefined
  return failedOr(causes, gatewayAnswers ? ok(localize('answers'), note) : notChecked(note))
}

export function checkInternet({ inside, gatewayAnswers, dnsAnswers }: NetworkFacts): Outcome {
  if (!inside?.internet) return notChecked()
  const { target, result } = inside.internet
  if (result === 'connected') return ok(localize('connected'), text(target))
  const more = { evidence: [`${target}: ${result}`] }
  const found =
    result === 'name-not-found'
      ? dnsAnswers && cause('dns-no-result', 'likely', { host: target.replace(/:\d+$/, '') }, more)
      : gatewayAnswers && cause('internet-unreachable', 'likely', { target }, more)
  return failedOr(found ? [found] : [], failed(localize('unreachable')))
}
