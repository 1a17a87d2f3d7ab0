import type { HarnessCase } from '../harness-rig.ts'

const twoVotes = [
  { name: 'ash', votes: 2, links: { '0': '192.168.1.11' } },
  { name: 'beech', votes: 1, links: { '0': '192.168.1.12' } },
  { name: 'chestnut', votes: 1, links: { '0': '192.168.1.13' } },
]
const bothLinks = twoVotes.map(({ name, links }, at) => ({
  name,
  votes: 1,
  links: { ...links, '1': `10.10.10.1${at + 1}` },
}))
type Linked = { name: string; votes: number; links: Readonly<Record<string, string>> }
/** A corosync.conf in PVE's format. */
const corosyncConf = (version: number, members: readonly Linked[]) =>
  [
    'nodelist {',
    ...members.flatMap(({ name, votes, links }) => [
      '  node {',
      `    name: ${name}`,
      `    quorum_votes: ${votes}`,
      ...Object.entries(links).map(([link, address]) => `    ring${link}_addr: ${address}`),
      '  }',
    ]),
    '}\n',
    'totem {',
    `  config_version: ${version}`,
    ...Object.keys(members[0]?.links ?? {}).map((link) => `  interface {\n    linknumber: ${link}\n  }`),
    '}\n',
  ].join('\n')

const putBack = (input: HarnessCase['input']): HarnessCase => ({
  runbook: 'settings-put-back',
  scenario: 'healthy',
  input,
})

/** The cluster: its settings, membership, quorum and lost nodes. */
export const clusterCases: readonly HarnessCase[] = [
  ...(
    [
      { kind: 'storage', id: 'nas', lines: { content: 'backup,images,iso', nodes: 'ash,beech' } },
      { kind: 'job', id: 'backup-nightly', lines: { all: null, vmid: '101,102', schedule: '03:00' } },
      { kind: 'job', id: 'backup-nightly', lines: { schedule: null, storage: null } },
      { kind: 'job', id: 'weekly', lines: { schedule: 'sun 01:00', storage: 'nas', all: '1', enabled: '0' } },
      { kind: 'ha', id: 'vm:101', lines: { type: 'vm', state: 'started', comment: 'home' } },
    ] as const
  ).map(putBack),
  {
    runbook: 'access-put-back',
    scenario: 'home-lab',
    input: { path: '/vms', lines: { 'lena@sso': 'PVEAuditor (propagate=0), PVEVMUser' } },
  },
  { runbook: 'cluster-create', scenario: 'joinable', input: { name: 'home', link0: '192.168.1.11' } },
  {
    runbook: 'cluster-join',
    scenario: 'joinable',
    prepare: [{ type: 'cluster-create', node: 'first', name: 'home' }],
    joins: 'second',
    input: { password: 'steward-demo', clusterPassword: 'steward-demo' },
  },
  {
    runbook: 'cluster-join',
    scenario: 'joinable',
    prepare: [
      { type: 'cluster-create', node: 'first', name: 'home' },
      { type: 'guest-set', vmid: 100, node: 'second', disksOn: 'second' },
    ],
    joins: 'second',
    input: { password: 'steward-demo', clusterPassword: 'steward-demo', bring: true },
    refusesTwice: 'bring.joined',
  },
  {
    runbook: 'qdevice-setup',
    scenario: 'stale-locks',
    input: { address: '192.168.1.9' },
    bySsh: { type: 'qdevice-setup', host: '192.168.1.9:5403' },
  },
  {
    runbook: 'qdevice-remove',
    scenario: 'stale-locks',
    input: {},
    prepare: [{ type: 'qdevice-setup' }],
  },
  {
    runbook: 'guest-start-elsewhere',
    scenario: 'three-nodes-one-dead',
    input: { vmid: 301, target: 'red' },
    bySsh: { type: 'guest-set', vmid: 301, node: 'red' },
  },
  {
    runbook: 'guest-start-elsewhere',
    scenario: 'three-nodes-one-dead',
    input: { vmid: 302, target: 'green' },
  },
  {
    runbook: 'guest-restore-elsewhere',
    scenario: 'three-nodes-one-dead',
    input: { vmid: 303, target: 'red' },
    refusesTwice: 'clone.taken',
  },
  {
    runbook: 'cluster-expected',
    scenario: 'two-nodes-one-down',
    input: { node: 'north' },
    bySsh: { type: 'quorum-expected', node: 'north', votes: 1 },
  },
  {
    runbook: 'node-folder-remove',
    scenario: 'ghost-node',
    input: { node: 'walnut' },
  },
  {
    runbook: 'node-folder-remove',
    scenario: 'ghost-node',
    input: { node: 'walnut' },
    bySsh: { type: 'node-folder-remove', node: 'walnut' },
    prints: {
      before: `${'a'.repeat(64)}  /etc/pve/nodes/walnut/lxc/302.conf\ndigest ${'b'.repeat(64)}\n`,
      after: 'steward-dispatch: there is no folder of walnut\n',
    },
  },
  {
    runbook: 'guest-discard',
    scenario: 'ghost-node',
    input: { vmid: 301, by: 'oak' },
    bySsh: { type: 'guest-set', vmid: 301, node: 'oak' },
    refusesTwice: 'power.gone',
  },
  {
    runbook: 'corosync-edit',
    scenario: 'healthy',
    input: { members: twoVotes },
    byHand: { type: 'corosync-write', text: corosyncConf(4, twoVotes) },
  },
  {
    runbook: 'corosync-edit',
    scenario: 'healthy',
    input: { members: twoVotes },
    bySsh: { type: 'corosync-write', text: corosyncConf(4, twoVotes) },
    prints: { before: corosyncConf(3, twoVotes), after: corosyncConf(4, twoVotes) },
  },
  {
    runbook: 'corosync-edit',
    scenario: 'healthy',
    input: { members: bothLinks },
    prepare: ['beech', 'chestnut'].map((node) => ({ type: 'corosync-stop', node })),
  },
  {
    runbook: 'corosync-edit',
    scenario: 'healthy',
    input: { members: bothLinks },
    prepare: ['beech', 'chestnut'].map((node) => ({ type: 'corosync-stop', node })),
    bySsh: { type: 'corosync-write-alone', text: corosyncConf(4, bothLinks) },
    prints: { before: corosyncConf(3, bothLinks), after: corosyncConf(4, bothLinks) },
  },
  {
    runbook: 'corosync-repair',
    scenario: 'healthy',
    input: { node: 'chestnut' },
    prepare: [{ type: 'corosync-stop', node: 'chestnut' }],
  },
  { runbook: 'node-remove', scenario: 'three-nodes-one-dead', input: { node: 'blue' } },
]
