import { expect, test } from 'vitest'
import { nodeOffline, noQuorum } from '../testing/rows.ts'
import { nodeNames, printed, stopped, task } from '../testing/samples.ts'
import { readerFor, type Situation } from '../testing/situation.ts'
import { plannedStep, testChecks, testGuard, type Row } from '../testing/tables.ts'

const waiting = (name: string, to: string): Situation => ({ 'node.updates': [{ name, from: '9.2.1', to }] })

const outdated: Situation = { ...waiting('pve-manager', '9.3.0'), 'node.rebootNeeded': false }
const update: Situation = {
  ...outdated,
  input: { node: 'alder' },
  guest: stopped,
  'node.runCommand': printed('state none'),
}
const majorRows: Row[] = [
  ['pve-manager has a new major version', waiting('pve-manager', '10.0.1'), 'safety.major-upgrade'],
  ['proxmox-ve has a new major version', waiting('proxmox-ve', '10.0.1'), 'safety.major-upgrade'],
  ['another package has a new major version', waiting('vim', '10.0.1'), null],
]
const haResets: Row = [
  'the reboot would make HA reset a node',
  { cedar: { online: false }, 'safety.ha': { resources: [], watched: ['beech'] } },
  'safety.ha-resets-empty',
]

testChecks('packages-refresh', { beech: null, cedar: null }, [
  ['no node is online', { alder: { online: false } }, 'empty.no-node'],
])

testChecks('cluster-update', { ...outdated, input: { nodes: ['alder'] } }, [
  noQuorum,
  ['nothing is waiting', { 'node.updates': [] }, 'update.none-at-all'],
  ['any node is offline', { cedar: { online: false } }, 'update.offline'],
])

testChecks('node-update', update, [
  nodeOffline,
  noQuorum,
  haResets,
  [
    'disarmed HA would hold up the reboot',
    { 'safety.ha': { resources: [], watched: [], disarmed: 'ignore', serving: ['alder'] } },
    'safety.ha-hangs',
  ],
  ...majorRows,
  ['nothing is waiting', { 'node.updates': [] }, 'update.none'],
])

testGuard('node-update', 'upgrade', update, [
  noQuorum,
  ...majorRows,
  ['quorum is unknown', { quorate: null }, 'check.quorum-lost'],
])

testGuard('node-update', 'upgrade', { ...update, 'node.runCommand': null }, majorRows)

testGuard('node-update', 'away-101', { ...update, input: { node: 'alder', away: 'migrate' }, guest: { kind: 'lxc' } }, [
  ['a container’s storage fails on the target', { fast: { hasFailed: true } }, 'migrate.no-storage'],
])

testGuard('node-update', 'reboot', update, [
  haResets,
  ['a guest starts', { guest: { status: 'running' } }, 'node-power.came'],
  ['a backup starts', { tasks: [task('vzdump')] }, 'update.task'],
  ['a console is opened', { tasks: [task('vncshell')] }, null],
])

const withCeph: Situation = {
  ...update,
  'safety.ceph': { osds: [0], monitors: [], hosts: [...nodeNames], degraded: 0, noout: false },
  'safety.cephMayStop': { reason: null },
}
testGuard('node-update', 'noout', withCeph, [['Ceph cannot be read', { 'safety.ceph': null }, 'ceph.unread']])

test.each([
  ['Remv vim [9.1]', null],
  ['Remv proxmox-ve [9.2.1]', 'update.removes-pve'],
])('an upgrade whose preview has "%s" is refused with %s', async (line, key) => {
  const step = await plannedStep('node-update', 'packages', update)
  const pve = readerFor({ 'node.runCommand': printed(`${line}\ndigest ${'a'.repeat(64)}`) })
  expect((await step.verify(pve, null))?.key ?? null).toBe(key)
})
