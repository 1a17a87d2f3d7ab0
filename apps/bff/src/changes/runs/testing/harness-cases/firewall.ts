import { parseRule, ruleId } from '@steward/verdicts/firewall'
import type { HarnessCase } from '../harness-rig.ts'

const dropLab = { scope: 'guest/105', id: ruleId(parseRule('IN DROP -source +dc/lab') ?? {}, 2) }
const inHomeLab = (name: string, input: HarnessCase['input'], more: Partial<HarnessCase> = {}): HarnessCase => ({
  runbook: `firewall-${name}`,
  scenario: 'home-lab',
  input,
  ...more,
})
const onSingleNode = (name: string, input: HarnessCase['input'], path?: string, args = {}): HarnessCase => ({
  runbook: `firewall-${name}`,
  scenario: 'single-node',
  input,
  ...(path && { firstCall: { method: 'POST', path: `/cluster/firewall/${path}`, args } }),
})
const [alias, set, group] = [{ name: 'tv', cidr: '192.168.1.60' }, { name: 'kids' }, { group: 'mail' }]

export const firewallCases: readonly HarnessCase[] = [
  inHomeLab(
    'rule-create',
    { scope: 'guest/105', macro: 'MySQL', above: dropLab.id },
    { refusesTwice: 'firewall.changed' },
  ),
  inHomeLab('rule-edit', { ...dropLab, action: 'REJECT', source: null }),
  inHomeLab('rule-move', dropLab),
  inHomeLab('rule-remove', dropLab, { refusesTwice: 'firewall.changed' }),
  inHomeLab('card', { vmid: 105, nic: 'net0', enable: false }),
  {
    ...onSingleNode('switch', { enable: true }),
    firstCall: { method: 'PUT', path: '/cluster/firewall/options', args: { enable: 0 } },
    waitsForNodeClock: true,
  },
  onSingleNode('options', { policy_in: 'REJECT' }),
  onSingleNode('put-back', { lines: { rules: 'IN Ping(ACCEPT)' } }),
  onSingleNode('alias-create', alias),
  onSingleNode('alias-edit', { name: 'tv', comment: 'Living room' }, 'aliases', alias),
  onSingleNode('alias-remove', { name: 'tv' }, 'aliases', alias),
  onSingleNode('ipset-create', set),
  onSingleNode('ipset-edit', { ...set, addresses: '192.168.2.0/24' }, 'ipset', set),
  onSingleNode('ipset-remove', set, 'ipset', set),
  onSingleNode('group-create', { name: 'mail' }),
  onSingleNode('group-edit', { name: 'mail', comment: 'Mail servers' }, 'groups', group),
  onSingleNode('group-remove', { name: 'mail' }, 'groups', group),
]
