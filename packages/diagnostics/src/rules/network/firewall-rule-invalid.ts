import { openFirewall } from '@steward/causes/repairs'
import { faultOf, formatAddress, formatRule, isRuleOn } from '@steward/verdicts/firewall'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { listFirewalls } from '../../helpers/firewall.ts'

/** PVE skips a rule whose alias, IP set or security group was removed, and only writes that to its journal. */
export const firewallRuleInvalid = defineRule({
  id: 'firewall-rule-invalid',
  area: 'network',
  severity: 'warning',
  causedBy: ['firewall'],
  effects: { optOut: { from: 'all', reason: 'a skipped rule does not affect any change' } },
  needs: ['firewall', 'nodeFirewalls', 'guestFirewalls', 'guests'],
  fix: 'fix-firewall-rule',
  repairs: [openFirewall],
  check: (inputs) =>
    listFirewalls(inputs).flatMap(({ scope, reading, subject, params }) => {
      const { config } = reading.value
      // A guest's rules may use a name that was added after the datacenter was read. PVE's own errors still count.
      const datacenter = inputs.firewall.readAt >= reading.readAt ? inputs.firewall.value.config : null
      const names = { datacenter, guest: subject.kind === 'guest' ? config : null }
      const skipped = Object.entries(config).flatMap(([section, entries]) =>
        entries.flatMap((entry, position) => {
          const fault = isRuleOn(entry) && faultOf(entry, names)
          return fault
            ? { place: `${section}/${position}`, line: entry.type ? formatRule(entry) : formatAddress(entry), fault }
            : []
        }),
      )
      if (!skipped[0]) return []
      return {
        subject,
        params: { ...params, scope, count: skipped.length, line: skipped[0].line },
        evidence: skipped
          .slice(0, 5)
          .map(({ place, fault }) =>
            evidenceFrom(reading, place, 'error' in fault ? fault.error : `${fault.missing}: not found`),
          ),
      }
    }),
})
