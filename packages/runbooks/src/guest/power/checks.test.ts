import { expect, test } from 'vitest'
import {
  frozen,
  guestLeft,
  guestRows,
  haError,
  isContainer,
  isTemplate,
  locked,
  lockFileHeld,
  noGuest,
  noQuorum,
} from '../../testing/rows.ts'
import { managed, now, stopped, task } from '../../testing/samples.ts'
import type { Situation } from '../../testing/situation.ts'
import { testWarnings } from '../../testing/step-tables.ts'
import { testChecks, testGuard, type Row, planIn } from '../../testing/tables.ts'

const power = (action: string): Situation => ({ input: { vmid: 101, action } })

const start: Situation = { ...power('start'), guest: stopped }

testChecks('guest-power', start, [
  ...guestRows,
  isTemplate,
  haError,
  ...['fence', 'freeze', 'recovery', 'migrate', 'relocate'].map((state): Row => [
    `HA is in state ${state}`,
    { guest: managed(state) },
    'check.ha-busy',
  ]),
  ['the guest hibernates', { guest: { lock: 'suspended' } }, null],
  ['it waits for a migration', { guest: { status: 'running', qmp: 'inmigrate' } }, 'power.incoming'],
  ['it is paused', { guest: { status: 'running', qmp: 'paused' } }, 'power.stands-still'],
  ['a disk is missing', { 'storage.findVolume': 'missing' }, 'power.no-volume'],
  ['the node has no KVM', { alder: { hvm: false } }, 'kvm.missing'],
  ['it has as many cores as the node', { config: { cores: '8' } }, null],
  ['it has more cores than the node', { config: { cores: '3', sockets: '3' } }, 'new.too-many-cores'],
  ['it has more vCPUs than cores', { config: { vcpus: '2' } }, 'config.vcpus-over-cores'],
  ['memory hotplug lacks NUMA', { config: { hotplug: 'memory' } }, 'memory.needs-numa'],
  [
    'its memory does not suit hotplug',
    { config: { hotplug: 'memory', numa: '1', memory: '1100' } },
    'memory.not-aligned',
  ],
])

testChecks('guest-power', power('shutdown'), [
  locked,
  frozen,
  haError,
  ['quorum is lost', { quorate: false }, null],
  ['a shutdown has just begun', { tasks: [task('qmshutdown', { startedAt: now - 1 })] }, 'power.shutdown-began'],
  ['a shutdown hangs', { tasks: [task('qmshutdown')] }, 'power.shutdown-waits'],
  ['another task works on the guest', { tasks: [task('qmmove')] }, 'power.task-holds'],
  ['a console is open', { tasks: [task('vncproxy')] }, null],
  ['a paused guest would be shut down', { guest: { qmp: 'paused' } }, 'power.is-paused'],
  ['the guest has crashed', { guest: { qmp: 'internal-error' } }, 'power.crashed'],
  ['an I/O error has paused the guest', { guest: { qmp: 'io-error' } }, 'power.hears-nothing'],
])

testChecks('guest-power', { ...power('resume'), guest: { qmp: 'paused' } }, [
  ['a crashed guest would be resumed', { guest: { qmp: 'guest-panicked' } }, 'power.crashed'],
])

testChecks('guest-power', power('reset'), [
  isContainer,
  ['a stopped guest would be reset', { guest: stopped }, 'power.is-off'],
  ['a paused guest would be reset', { guest: { qmp: 'paused' } }, 'power.reset-paused'],
  ['writes wait after an I/O error', { guest: { qmp: 'io-error' } }, 'power.io-error-first'],
])

testChecks('guest-power', power('hibernate'), [
  noQuorum,
  ['an HA guest would hibernate', { guest: managed('started') }, 'power.ha-no-hibernate'],
  ['a device keeps memory from being saved', { config: { hostpci0: '0000:01:00' } }, 'power.passthrough'],
])

testChecks('guest-power', { ...power('reboot'), guest: { kind: 'lxc' } }, [
  noQuorum,
  ['a locked container would not start again', { guest: { lock: 'mounted' } }, 'power.locked-container'],
])

testChecks('guest-power', power('stop'), [locked, lockFileHeld])

testGuard('guest-power', 'stop', power('stop'), guestLeft)

const shutdown = task('qmshutdown')

const hung: Situation = { input: { vmid: 101, after: 'off' }, tasks: [shutdown], 'GET /nodes/{node}/tasks': [] }
const failedAt = (starttime: number): Situation => ({
  tasks: [],
  'GET /nodes/{node}/tasks': [{ ...shutdown, starttime, endtime: starttime + 60 }],
})
const otherTask: Row = ['another task works on the guest', { tasks: [shutdown, task('qmmove')] }, 'rescue.other-task']
const restarted: Row[] = [
  ...guestLeft,
  ['the guest is started again', { guest: { uptime: 90 } }, 'rescue.started-anew'],
  ['it goes on hanging', { guest: { uptime: 5600 } }, null],
]

testChecks('guest-rescue', hung, [
  noGuest,
  locked,
  lockFileHeld,
  otherTask,
  ['nothing hangs', { tasks: [] }, 'rescue.no-task'],
  ['PVE has just given up', failedAt(now - 61), null],
  ['it gave up before the guest was last started', failedAt(now - 86_400), 'rescue.no-task'],
  ['another guest hangs', { tasks: [{ ...shutdown, id: '102' }] }, 'rescue.no-task'],
])

test.each([
  ['in one call', {}],
  ['in two', { alder: { version: '8.1.4' } }],
])('a force stop %s that was planned while the shutdown hung is the same once PVE has given up', async (_, change) => {
  const identityIn = async (more: Situation) =>
    (await planIn('guest-rescue', { ...hung, ...change, ...more })).plan.identity
  expect(await identityIn(failedAt(now - 61))).toBe(await identityIn({}))
})

testGuard('guest-rescue', 'overrule', hung, [...restarted, otherTask])

testGuard('guest-rescue', 'stop', { ...hung, alder: { version: '8.1.4' } }, restarted)

testChecks('guest-end-task', { input: { vmid: 101, upid: shutdown.upid }, tasks: [shutdown] }, [
  noGuest,
  ['only another task runs', { tasks: [task('qmmove')] }, 'end.gone'],
  ['the task is another guest’s', { tasks: [{ ...shutdown, id: '102' }] }, 'end.not-of-it'],
  ['the task is a console', { tasks: [{ ...shutdown, type: 'vncproxy' }] }, 'end.not-of-it'],
])

testChecks('ha-clear-error', { input: { vmid: 101, wanted: 'started' }, guest: managed('error') }, [
  noGuest,
  noQuorum,
  ['HA reports no error', { guest: managed('started') }, 'ha-error.none'],
])

const hibernated: Situation = { guest: { ...stopped, lock: 'suspended' }, config: { vmstate: 'fast:vm-101-state' } }
testChecks('guest-discard-hibernation', { ...hibernated, input: { vmid: 101 } }, [
  noGuest,
  noQuorum,
  ['the guest has another lock', { guest: { lock: 'backup' } }, 'hibernation.none'],
  ['no state is saved', { config: { vmstate: null } }, 'hibernation.no-state'],
])

testWarnings('guest-power', { input: { vmid: 101, action: 'start' }, guest: { status: 'stopped', qmp: null } }, [
  ['a volume cannot be checked', { 'storage.findVolume': null }, 'power.item-unchecked'],
  ['the bridges cannot be read', { 'node.bridges': null }, 'power.item-unchecked'],
  [
    'the PCI devices cannot be read',
    { config: { hostpci0: '01:00' }, 'node.pciDevices': null },
    'power.item-unchecked',
  ],
  ['a mapping cannot be read', { config: { usb0: 'mapping=stick' }, 'node.hasMapping': null }, 'power.item-unchecked'],
])
