import { guestRows, isContainer, isProtected, isTemplate, noGuest, noQuorum, storageRows } from '../testing/rows.ts'
import { disk, managed, printed, slots, stopped } from '../testing/samples.ts'
import type { Situation } from '../testing/situation.ts'
import { testChecks, testGuard, type Row } from '../testing/tables.ts'

const request = (input: object): Situation => ({ input: { vmid: 101, ...input } })

const ofContainer = (input: object): Situation => ({ ...request(input), guest: { kind: 'lxc' } })

const containerRows: Row[] = [
  ...guestRows,
  ['the guest is a VM', { guest: { kind: 'qemu' } }, 'setting.only-containers'],
  ['the node lacks the path', { 'node.runCommand': printed('missing') }, 'power.no-path'],
]

testChecks('guest-folder', ofContainer({ folder: '/srv/media', path: '/media' }), [
  ...containerRows,
  isProtected,
  ['all slots are taken', { config: slots('mp', 256, '/srv,mp=/srv') }, 'import.no-place'],
  ['it would replace a volume', { input: { key: 'mp0' }, config: { mp0: `${disk},mp=/data` } }, 'setting.no-folder'],
  ['the path is in use', { config: { mp0: '/srv,mp=/media/' } }, 'setting.path-used'],
  ['the user is not mapped', { config: { 'lxc.idmap': 'u 1 100001 10' } }, 'setting.user-unmapped'],
])

testChecks('guest-container-device', ofContainer({ path: '/dev/ttyUSB0' }), [
  ...containerRows,
  ['the entry does not exist', { input: { key: 'dev0' } }, 'config.not-of-it'],
  ['the guest has the device', { config: { dev0: '/dev/ttyUSB0' } }, 'setting.path-used'],
])

testChecks('guest-disk-options', request({ disk: 'scsi0', ssd: true }), [
  ...guestRows,
  ['the disk does not exist', { config: { scsi0: null } }, 'config.not-of-it'],
])

testChecks('guest-system-drive', request({ drive: 'tpm', storage: 'fast' }), [
  ...guestRows,
  ...storageRows('fast'),
  isContainer,
  isTemplate,
  ['the guest has the drive', { config: { tpmstate0: disk } }, 'setting.has-drive'],
  ['the drive is pending', { pending: { tpmstate0: disk } }, 'setting.has-drive'],
  ['the bus is full', { input: { drive: 'cloudinit' }, config: slots('scsi', 31, disk) }, 'import.no-place'],
])

const manage: Situation = { ...request({ managed: true }) }
testChecks('guest-ha', manage, [...guestRows, isTemplate])

testGuard('guest-ha', 'ha', manage, [['the guest is stopped', { guest: stopped }, 'config.changed']])

testChecks(
  'guest-ha',
  { ...request({ managed: false }), 'GET /cluster/ha/resources': [{ sid: 'vm:101', state: 'started' }] },
  ['fence', 'recovery', 'migrate', 'relocate'].map((state) => [
    `HA is in state ${state}`,
    { guest: managed(state) },
    'check.ha-busy',
  ]),
)

testChecks('guest-pool', request({ pool: 'family' }), [
  noGuest,
  noQuorum,
  ['the pool does not exist', { 'cluster.pools': [] }, 'setting.pool-missing'],
])

testGuard('guest-pool', 'pool', request({ pool: 'family' }), [
  ['the guest joins another pool', { 'guest.pool': 'work' }, 'config.changed'],
])
