import { expect, test } from 'vitest'
import { combine, type Situation } from '../../testing/situation.ts'
import { planIn, testChecks, testGuard } from '../../testing/tables.ts'
import { active, clusterWith, membersOnline, type TestGuest } from './testing/situation.ts'

const id = 'cluster-shutdown'
const web: TestGuest = { vmid: 101, node: 'beech', isHa: true }
const self = { vmid: 101, node: 'beech' }

testChecks(id, clusterWith([web]), [
  ['there is no quorum', { quorate: false }, 'check.quorum-lost'],
  ['HA is frozen', clusterWith([web], { state: 'freeze' }), 'safety.ha-kills'],
  [
    'HA is frozen, and none of its guests runs',
    clusterWith([{ ...web, status: 'stopped' }], { state: 'freeze' }),
    null,
  ],
  ['HA ignores its guests', clusterWith([web], { state: 'ignore' }), null],
  ['its agent would wait for them', clusterWith([web], { state: 'ignore', policy: 'migrate' }), 'safety.ha-hangs'],
  ['a node is offline', { cedar: { online: false } }, null],
  ['HA watches the other nodes', { 'safety.ha': { resources: [], watched: ['alder', 'beech'] } }, null],
])

testGuard(id, 'start-0-beech', clusterWith([web]), [
  ['its node has stayed off', membersOnline('alder', 'cedar'), 'cluster-shutdown.node-missing'],
  ['another node has stayed off', membersOnline('alder', 'beech'), null],
  ['quorum is lost again', membersOnline('beech'), 'cluster-shutdown.no-quorum'],
])

testGuard(id, 'release-101', clusterWith([{ ...web, status: 'stopped', config: { onboot: '1' } }]), [
  ['its node has stayed off', membersOnline('alder', 'cedar'), 'cluster-shutdown.node-missing'],
])

const daemons = (...nodes: string[]) => nodes.map((node) => ({ kind: 'mon' as const, id: node, node }))
const ceph = { osds: [], monitors: [], hosts: [], degraded: 0, noout: false }
testGuard(id, 'noout-end', { ...clusterWith([]), 'safety.cephDaemons': daemons('beech'), 'safety.ceph': ceph }, [
  ['the node that has Ceph has stayed off', membersOnline('alder', 'cedar'), 'cluster-shutdown.node-missing'],
])

test('offers to remove a leftover lock first, and does not promise that its guest comes back', async () => {
  const { plan } = await planIn(id, clusterWith([{ ...web, lock: 'snapshot-delete' }]))
  expect(plan.checks.flatMap(({ waysOut = [] }) => waysOut)).toMatchObject([
    { runbook: 'guest-clear-lock', input: { vmid: 101 } },
  ])
  expect(plan.checks.map((check) => check.id)).not.toContain('all-back')
})

const restore: Situation = { ...clusterWith([]), input: { vmids: [101] }, guest: {} }
testChecks('start-at-boot-restore', restore, [
  ['its node is still off', { alder: { online: false } }, 'node-power.away'],
])
testGuard('start-at-boot-restore', 'release-101', restore, [
  ['its node is off again', membersOnline('beech', 'cedar'), 'cluster-shutdown.node-missing'],
])

test.each<[string, Situation, string[]]>([
  ['nothing is unusual', {}, []],
  ['Steward does not start at boot', { self }, ['self', 'no-start-at-boot']],
  ['Steward starts at boot', { ...clusterWith([{ ...web, config: { onboot: '1' } }]), self }, ['self']],
  [
    'a backup runs',
    { ...clusterWith([{ ...web, lock: 'backup' }]), ...active({ type: 'vzdump', id: '' }) },
    ['locked'],
  ],
  ['a backup has left its lock', clusterWith([{ ...web, lock: 'backup' }]), ['lock-left']],
  ['a snapshot has left its lock', clusterWith([{ ...web, lock: 'snapshot' }]), ['lock-stays']],
  ['a shutdown hangs', active({ type: 'vzshutdown' }), ['hangs']],
  [
    'it may not be aborted',
    { ...active({ type: 'vzshutdown' }), may: (_, what) => what !== 'Sys.Modify' },
    ['hangs-on'],
  ],
  ['a guest serves DNS', clusterWith([{ ...web, serves: { dns: [] } }]), ['no-dns']],
  ['Ceph cannot be read', { 'safety.cephDaemons': null }, ['ceph-unknown']],
  ['HA is disarmed', clusterWith([web], { state: 'ignore' }), ['ha-stays-disarmed']],
])('if %s, it warns without holding back a scheduled shutdown', async (_, change, expected) => {
  const { plan } = await planIn(id, combine(clusterWith([web]), change))
  const warnings = plan.checks.filter(({ level }) => level === 'warning')
  expect(warnings.map(({ says }) => says.key.replace(`${id}.`, ''))).toEqual(expected)
  expect(warnings.filter(({ advisory }) => !advisory)).toEqual([])
})
