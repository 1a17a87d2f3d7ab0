import { openConsole, rebootGuest, setNameserver } from '@steward/causes/repairs'
import { isOnLink } from '@steward/pve-format'
import { hasManagedNetwork, nameserversOf, serviceAt } from '@steward/verdicts/dependencies'
import { hasJustStarted } from '../facts.ts'
import {
  cause,
  diagnoseOther,
  failedOr,
  isExplanation,
  notChecked,
  ok,
  repairProvider,
  repairsFor,
  type Cause,
  type Outcome,
} from '../result.ts'
import { nameOf, text, localize } from '../text.ts'
import { isOwnPage, settingCauses, type NetworkFacts } from './observations.ts'
import { nameserverRepairs } from './setting-faults.ts'

/** The gateway's probe is bound to the card, so it passes a VPN's route that all other packets take. */
function vpnCauses(facts: NetworkFacts, address: string): Cause[] {
  const { guest, devices, addresses, gatewayAnswers, isReached, page, inside } = facts
  const routed = inside?.nameservers?.[0]?.device
  const device = devices?.find(
    ({ name, isUp }) => isUp && (routed ?? name) === name && /^(tailscale|wg|tun|zt|wt)/.test(name),
  )?.name
  if (!device || !gatewayAnswers || isReached || !addresses.some((own) => isOnLink(address, own))) return []
  const strength = routed || (page?.source && isOwnPage(facts)) ? 'likely' : 'setting'
  const evidence = routed ? [`${address} dev ${routed}`] : []
  return [cause('vpn-route', strength, { device, address }, { evidence, repairs: repairsFor(guest, [openConsole]) })]
}

/** No symptom is claimed, because some resolvers ask all servers at once, or remember the one that works. */
function firstServerCauses({ guest, topology, inside }: NetworkFacts): Cause[] {
  const [first, ...others] = inside?.nameservers ?? []
  const working = others.filter(({ answers }) => answers).map(({ address }) => address)
  if (first?.answers !== false || !working[0]) return []
  const { provider } = serviceAt('dns', first.address, topology)
  const [configured, ...rest] = hasManagedNetwork(guest.config) ? (nameserversOf(guest, topology) ?? []) : []
  const remove = configured === first.address && rest.includes(working[0]) ? setNameserver(guest, rest.join(' ')) : []
  const repairs = [...(provider && provider.vmid !== guest.vmid ? repairProvider(provider, topology) : []), ...remove]
  const evidence = [first, ...others].map(({ address }) => `nameserver ${address}`)
  return [cause('dns-first-silent', 'aside', { address: first.address, working: working[0] }, { evidence, repairs })]
}

export function checkDns(facts: NetworkFacts): Outcome {
  const { guest, topology, inside, dnsAnswers } = facts
  const configured = nameserversOf(guest, topology) ?? []
  const addresses = inside?.nameservers?.map(({ address }) => address) ?? configured
  const servers = addresses.map((address) => serviceAt('dns', address, topology))
  const { id: address = '', provider } = servers[0] ?? {}
  const evidence = addresses.map((own) => `nameserver ${own}`)
  const causes = settingCauses(facts, ['dns-unusable'], dnsAnswers)
  const isDown =
    servers.every(({ state }) => state === 'failed') || (dnsAnswers === false && servers[0]?.state === 'failed')
  // PVE writes a container's resolv.conf again at each start.
  const isEditedInside = guest.kind === 'lxc' && configured.length > 0 && !addresses.includes(configured[0] ?? '')
  const replace = () => (isEditedInside ? repairsFor(guest, [rebootGuest]) : nameserverRepairs(facts, addresses))
  if (provider && provider.vmid !== guest.vmid && isDown && !dnsAnswers) {
    const more = { evidence, repairs: repairProvider(provider, topology), source: provider.vmid }
    causes.push(
      cause('dns-guest-down', dnsAnswers === false ? 'certain' : 'likely', { other: nameOf(provider), address }, more),
    )
  } else if (causes.length === 0 && dnsAnswers === false) {
    const repairs = provider ? [...diagnoseOther(provider), ...replace()] : replace()
    causes.push(...vpnCauses(facts, address))
    // A guest that has no route on purpose cannot reach a DNS server either.
    if (!causes.some(isExplanation))
      causes.push(
        cause('dns-silent', inside?.gateways?.length === 0 ? 'setting' : 'certain', { address }, { evidence, repairs }),
      )
  } else if (inside?.nameservers?.length === 0 && !hasJustStarted(facts))
    causes.push(
      cause(
        'dns-missing',
        configured.length > 0 ? 'certain' : 'setting',
        {},
        { evidence: ['/etc/resolv.conf'], repairs: replace() },
      ),
    )
  causes.push(...firstServerCauses(facts))
  const note = provider && !provider.isHidden ? nameOf(provider) : address ? text(address) : undefined
  return failedOr(causes, dnsAnswers ? ok(localize('answers'), note) : notChecked(note))
}
