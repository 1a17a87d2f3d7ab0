import type { HarnessCase } from '../harness-rig.ts'

/** Nodes: network, updates, power and services. */
export const nodeCases: readonly HarnessCase[] = [
  {
    runbook: 'network-bridge',
    scenario: 'healthy',
    input: { node: 'ash', name: 'vmbr1', ports: ['enp3s0'], vlanAware: true },
    prepare: [{ type: 'card-plug', node: 'ash', iface: 'enp3s0' }],
  },
  {
    runbook: 'network-rescan',
    scenario: 'healthy',
    input: { node: 'ash' },
    prepare: [{ type: 'card-plug', node: 'ash', unlisted: true }],
  },
  {
    runbook: 'network-bond',
    scenario: 'healthy',
    input: { node: 'ash', name: 'bond0', ports: ['enp3s0'], mode: '802.3ad', comments: 'to the switch' },
    prepare: [{ type: 'card-plug', node: 'ash', iface: 'enp3s0' }],
  },
  {
    runbook: 'network-vlan',
    scenario: 'healthy',
    input: { node: 'ash', device: 'vmbr0', tag: 20, cidr: '10.0.20.11/24', mtu: 1400 },
  },
  {
    runbook: 'network-edit',
    scenario: 'healthy',
    input: { node: 'ash', name: 'vmbr0', ports: ['enp2s0', 'enp3s0'], vlanAware: true, comments: 'house' },
    prepare: [{ type: 'card-plug', node: 'ash', iface: 'enp3s0' }],
  },
  {
    runbook: 'network-remove',
    scenario: 'healthy',
    input: { node: 'ash', name: 'vmbr1' },
    prepare: [{ type: 'network-stage', node: 'ash', iface: 'vmbr1', set: { type: 'bridge', autostart: 1 } }],
  },
  {
    runbook: 'network-apply',
    scenario: 'healthy',
    input: { node: 'ash' },
    prepare: [{ type: 'network-stage', node: 'ash', iface: 'vmbr1', set: { type: 'bridge', autostart: 1 } }],
  },
  {
    runbook: 'network-apply',
    scenario: 'healthy',
    input: { node: 'beech' },
    prepare: [{ type: 'network-stage', node: 'beech', iface: 'vmbr1', set: { type: 'bridge', autostart: 1 } }],
    ssh: true,
    losesPrepared: true,
    refusesTwice: 'network.file-changed',
  },
  {
    runbook: 'network-put-back',
    scenario: 'healthy',
    input: {
      node: 'ash',
      lines: { 'vmbr0.comments': 'house', 'vmbr1.type': null, 'vmbr2.type': 'bridge', 'vmbr2.autostart': '1' },
    },
    prepare: [{ type: 'network-stage', node: 'ash', iface: 'vmbr1', set: { type: 'bridge', autostart: 1 } }],
  },
  {
    runbook: 'node-address',
    scenario: 'single-node',
    input: { node: 'attic', name: 'vmbr0', cidr: '192.168.1.99/24' },
    refusesTwice: 'network.changed',
  },
  {
    runbook: 'network-discard',
    scenario: 'healthy',
    input: { node: 'ash' },
    prepare: [{ type: 'network-stage', node: 'ash', iface: 'vmbr1', set: { type: 'bridge', autostart: 1 } }],
  },
  { runbook: 'packages-refresh', scenario: 'home-lab', input: {} },
  {
    runbook: 'node-update',
    scenario: 'maintenance',
    input: { node: 'hazel', runningGuests: 'migrate' },
    bySsh: { type: 'packages-upgrade', node: 'hazel' },
    prints: {
      before: `state none\nreboot no\ndigest ${'a'.repeat(64)}\nInst openssl [3.5.4-1~deb13u1] (3.5.4-1~deb13u2 Debian-Security:13)\n`,
      after: `state ended 0\nreboot no\ndigest ${'a'.repeat(64)}\n`,
    },
  },
  { runbook: 'node-free-repositories', scenario: 'neglected', input: { node: 'rusty' } },
  {
    runbook: 'pve-notifications',
    scenario: 'healthy',
    input: { url: 'https://steward.example.org/api/clusters/home/pve-notifications', key: 'c2VjcmV0' },
  },
  { runbook: 'node-power', scenario: 'healthy', input: { node: 'chestnut', command: 'reboot' } },
  {
    runbook: 'start-at-boot-restore',
    scenario: 'single-guest',
    world: {
      nodes: [{ name: 'pve1' }],
      storages: [{ id: 'local-lvm', type: 'lvmthin', content: 'rootdir', total: 2 ** 37 }],
      guests: [{ vmid: 101, type: 'lxc', name: 'web', node: 'pve1', config: { onboot: 0 } }],
    },
    input: { vmids: [101] },
  },
  {
    runbook: 'cluster-shutdown',
    scenario: 'pair-with-ha',
    world: {
      cluster: { name: 'pair' },
      nodes: [{ name: 'pve1' }, { name: 'pve2' }],
      storages: [{ id: 'local-lvm', type: 'lvmthin', content: 'rootdir', total: 2 ** 37 }],
      guests: [{ vmid: 101, type: 'lxc', name: 'web', node: 'pve1' }],
      ha: { resources: [{ sid: 'ct:101' }] },
    },
    input: {},
    powersOn: ['pve1', 'pve2'],
  },
  {
    runbook: 'node-start-service',
    scenario: 'healthy',
    input: { node: 'ash', service: 'pvestatd' },
    prepare: [{ type: 'pvestatd-stop', node: 'ash' }],
  },
  {
    runbook: 'node-maintenance',
    scenario: 'maintenance',
    input: { node: 'alder', on: true },
    bySsh: { type: 'node-maintenance', node: 'alder', on: true },
  },
  {
    runbook: 'node-wake',
    scenario: 'two-nodes-one-down',
    input: { node: 'south' },
    // Guests that start with their node would change the world without the run.
    prepare: [201, 202].map((vmid) => ({ type: 'guest-set', vmid, config: { onboot: 0 } })),
  },
  {
    runbook: 'node-end-task',
    scenario: 'healthy',
    input: {},
    prepare: [{ type: 'task-start', node: 'ash', taskType: 'aptupdate' }],
    withTask: { node: 'ash', type: 'aptupdate' },
  },
  { runbook: 'node-notes', scenario: 'healthy', input: { node: 'ash', notes: 'In the cellar', before: '' } },
]
