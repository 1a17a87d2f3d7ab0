import type { RunCheck } from '@steward/contracts'
import {
  entriesOf,
  findGuest,
  isRuleOn,
  isSwitchOn,
  parseScope,
  policyOf,
  usesNftables,
  type FirewallConfig,
} from '@steward/verdicts/firewall'
import { listChecks, inform, warn } from '../define-runbook.ts'
import { say } from '../say.ts'
import type { ClusterFirewall } from '../shared/firewall/read-model.ts'
import { describeScopeIn, sayWith } from '../shared/firewall/wording.ts'
import { listNames } from '../shared/list-names.ts'

/** The nftables service reads `enable` as a boolean, so it does not know the trial. */
export const supportsTrial = ({ nodes, configs }: ClusterFirewall): boolean =>
  !nodes.some(({ name }) => usesNftables(configs[`node/${name}`] ?? null))

function datacenterChecks(model: ClusterFirewall, after: FirewallConfig): RunCheck[] {
  const filtered = model.guests.filter(
    ({ vmid, cards }) =>
      isSwitchOn(`guest/${vmid}`, model.configs[`guest/${vmid}`] ?? null) && cards?.some(({ isOn }) => isOn) !== false,
  )
  return listChecks(
    supportsTrial(model) ? inform('trial', say('firewall.has-trial')) : warn('trial', say('firewall.no-trial')),
    policyOf(after, 'in') !== 'ACCEPT' && warn('services', say('firewall.closes-nodes')),
    filtered.length > 0 &&
      warn('guests', say('firewall.filters-guests', { names: listNames(filtered.map(({ name }) => name)) })),
  )
}

/** What the three switches mean for a change. */
export function switchChecks(model: ClusterFirewall, scope: string, after: FirewallConfig): RunCheck[] {
  const before = model.configs[scope] ?? null
  const datacenter = model.configs['datacenter']
  const [wasOn, isOn] = [isSwitchOn(scope, before), isSwitchOn(scope, after)]
  const values = { scope: describeScopeIn(model, scope) }
  if (scope !== 'datacenter' && datacenter && !isSwitchOn('datacenter', datacenter))
    return [warn('switch', sayWith('firewall.no-effect', { scope: describeScopeIn(model, 'datacenter') }))]
  if (!isOn)
    return [
      warn(
        'switch',
        sayWith(
          wasOn ? (scope === 'datacenter' ? 'firewall.opens-everything' : 'firewall.opens') : 'firewall.no-effect',
          values,
        ),
      ),
    ]
  if (findGuest(model, scope)?.cards?.every((card) => !card.isOn)) return [warn('switch', say('firewall.no-card'))]
  if (usesNftables(before) !== usesNftables(after)) return [warn('switch', say('firewall.backend'))]
  if (wasOn) return []
  if (scope === 'datacenter') return datacenterChecks(model, after)
  if (parseScope(scope).level === 'node')
    return listChecks(policyOf(datacenter ?? null, 'in') !== 'ACCEPT' && warn('services', say('firewall.closes-nodes')))
  const allowsSome = entriesOf(after, 'rules').some(
    (rule) => isRuleOn(rule) && (rule.type === 'group' || (rule.type === 'in' && rule.action === 'ACCEPT')),
  )
  return listChecks(
    policyOf(after, 'in') !== 'ACCEPT' &&
      warn('services', sayWith(allowsSome ? 'firewall.closes-guest' : 'firewall.closes-guest-fully', values)),
  )
}
