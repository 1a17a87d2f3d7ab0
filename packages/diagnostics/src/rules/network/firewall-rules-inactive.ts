import { enableFirewall, openFirewall } from '@steward/causes/repairs'
import { entriesOf, isRuleOn, isSwitchOn, optionsOf } from '@steward/verdicts/firewall'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { cardsOfGuest, listFirewalls } from '../../helpers/firewall.ts'

/** Rules need up to three switches, on three pages of PVE. With one of them off, everything gets in. */
export const firewallRulesInactive = defineRule({
  id: 'firewall-rules-inactive',
  area: 'network',
  severity: 'warning',
  causedBy: ['firewall'],
  effects: { optOut: { from: 'all', reason: 'the plans of the firewall check its switches themselves' } },
  needs: ['firewall', 'nodeFirewalls', 'guestFirewalls', 'guests'],
  wants: ['guestConfigs'],
  fix: 'enable-firewall',
  repairs: [enableFirewall, openFirewall],
  check(inputs) {
    const all = listFirewalls(inputs).map((firewall) => ({
      ...firewall,
      own: entriesOf(firewall.reading.value.config, 'rules').filter(isRuleOn).length,
    }))
    const isDatacenterOn = isSwitchOn('datacenter', inputs.firewall.value.config)
    return (isDatacenterOn ? all : all.slice(0, 1)).flatMap(({ scope, reading, subject, params, own }) => {
      const { config } = reading.value
      // The datacenter's rules are for the nodes, and its switch is for all rules.
      const count = isDatacenterOn
        ? own + (subject.kind === 'node' ? (all[0]?.own ?? 0) : 0)
        : all.reduce((sum, other) => sum + other.own, 0)
      if (count === 0) return []
      if (!isSwitchOn(scope, config))
        return {
          subject,
          params: { ...params, scope, count },
          evidence: [evidenceFrom(reading, 'enable', optionsOf(config).enable)],
        }
      const cards = (subject.kind === 'guest' && cardsOfGuest(inputs, subject.id)) || []
      if (!cards[0] || cards.some(({ isOn }) => isOn)) return []
      return {
        subject,
        params: { ...params, scope, count, nic: cards[0].key, context: 'card' },
        evidence: [evidenceFrom(reading, 'rules', count)],
      }
    })
  },
})
