import type { HarnessCase } from '../harness-rig.ts'

const scenario = 'small-firm'
const withRule = {
  scenario,
  firstCall: {
    method: 'POST',
    path: '/cluster/ha/rules',
    args: { rule: 'spread', type: 'resource-affinity', affinity: 'negative', resources: 'vm:100,vm:101', disable: 1 },
  },
  blockedOnOldest: 'not implemented',
} as const
const onPve8 = { scenario: 'healthy', pve: '8.4' }
const withGroup = {
  ...onPve8,
  firstCall: { method: 'POST', path: '/cluster/ha/groups', args: { group: 'main', nodes: 'ash' } },
} as const

/** HA, and the settings of datacenter and nodes. */
export const haCases: readonly HarnessCase[] = [
  { runbook: 'ha-create', scenario: 'healthy', input: { vmid: 101 } },
  { runbook: 'ha-edit', scenario, input: { sid: 'vm:100', max_restart: 3 } },
  { runbook: 'ha-remove', ...withRule, input: { sid: 'vm:100' } },
  {
    runbook: 'ha-rule-create',
    scenario,
    input: { rule: 'spread', vmids: [100, 101], keep: 'apart' },
    blockedOnOldest: 'ha-rule.has-groups',
  },
  { runbook: 'ha-rule-edit', ...withRule, input: { rule: 'spread', enabled: true } },
  { runbook: 'ha-rule-remove', ...withRule, input: { rule: 'spread' } },
  { runbook: 'ha-group-create', ...onPve8, input: { group: 'main', nodes: ['ash', 'beech'], first: ['ash'] } },
  { runbook: 'ha-group-edit', ...withGroup, input: { group: 'main', strict: true } },
  { runbook: 'ha-group-remove', ...withGroup, input: { group: 'main' } },
  { runbook: 'ha-disarm', scenario, input: {}, blockedOnOldest: 'ha.cannot-disarm' },
  { runbook: 'ha-arm', scenario: 'half-repaired', input: {}, blockedOnOldest: 'ha.cannot-disarm' },
  { runbook: 'datacenter-options', scenario: 'healthy', input: { keyboard: 'de', lowerVmid: 200, moveLimit: 51_200 } },
  { runbook: 'node-dns', scenario: 'healthy', input: { node: 'ash', servers: '192.0.2.53 192.0.2.54' } },
  { runbook: 'node-hosts', scenario: 'healthy', input: { node: 'ash', data: '192.168.1.11 ash # this node' } },
  { runbook: 'node-time-zone', scenario: 'healthy', input: { node: 'ash', timezone: 'Asia/Tokyo' } },
  { runbook: 'node-time-sync', scenario: 'worn', input: { node: 'pine' }, waitsForNodeClock: true },
]
