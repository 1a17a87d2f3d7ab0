import type { LocalDisk, MigrationNow, MigrationObstacles } from '../../pve-reader.ts'
import { frozen, guestLeft, guestRows, haError, poolFull } from '../../testing/rows.ts'
import { disk, file, gib, managed, stopped } from '../../testing/samples.ts'
import type { Situation } from '../../testing/situation.ts'
import { testChecks, testGuard } from '../../testing/tables.ts'

const localDisk = { volid: disk, size: 8 * gib, cdrom: false, cloudInit: false, memory: false, snapshots: [] }
const reported = (found: Partial<MigrationNow>): Situation => ({
  'guest.migration': { refused: {}, localDisks: [], localDevices: [], mappedDevices: [], together: [], ...found },
})

const withDisk = (changes: Partial<LocalDisk>) => reported({ localDisks: [{ ...localDisk, ...changes }] })

const refused = (why: Partial<MigrationObstacles>) =>
  reported({ refused: { beech: { storages: [], devices: [], ha: [], ...why } } })

const migration: Situation = { input: { vmid: 101, target: 'beech' }, ...withDisk({}) }

testChecks('guest-migrate', migration, [
  ...guestRows,
  frozen,
  haError,
  poolFull,
  ['the guest is on the target', { input: { target: 'alder' } }, 'migrate.same'],
  ['the target does not exist', { beech: null }, 'migrate.no-target'],
  ['the target is offline', { beech: { online: false } }, 'migrate.away'],
  ['PVE misses a storage there', refused({ storages: ['tank'] }), 'migrate.no-storage'],
  ['PVE misses a mapping there', refused({ devices: ['gpu'] }), 'migrate.no-mapping'],
  ['an HA rule forbids the target', refused({ ha: ['vm:102'] }), 'migrate.ha-blocks'],
  [
    'HA would have to change the storage',
    { guest: managed('started'), input: { storage: 'nas' } },
    'migrate.ha-storage',
  ],
  ['a local device is attached', reported({ localDevices: ['usb0'] }), 'migrate.local-device'],
  ['a mapped device is in use', reported({ mappedDevices: ['usb0'] }), 'migrate.mapped-device'],
  ['the chosen storage does not exist', { input: { storage: 'tank' } }, 'migrate.no-storage'],
  ['the chosen storage takes no disks', { input: { storage: 'local' } }, 'migrate.no-content'],
  ['it is replicated to another node', { 'guest.replicatedTo': ['cedar'] }, 'migrate.replicated'],
  ['it is replicated to the target', { 'guest.replicatedTo': ['beech'] }, null],
  ['it uses a disk of the node', withDisk({ volid: '/dev/sdb' }), 'migrate.mount'],
  ['a local ISO is inserted', withDisk({ cdrom: true }), 'migrate.local-iso'],
  ['it is a linked clone', withDisk({ volid: 'fast:base-900-disk-0/vm-101-disk-0' }), 'migrate.clone'],
  [
    'a shutdown would not help',
    { ...withDisk({ snapshots: ['before'] }), fast: { kind: 'lvmthin' } },
    'migrate.snapshots',
  ],
  [
    'it runs with local snapshots',
    { ...withDisk({ snapshots: ['before'] }), fast: { kind: 'zfspool' } },
    'migrate.snapshots-running',
  ],
])

testChecks(
  'guest-migrate',
  { ...migration, guest: stopped, fast: { kind: 'zfspool' }, ...withDisk({ snapshots: ['before'] }) },
  [['the storage cannot send snapshots', { fast: { kind: 'lvmthin' } }, 'migrate.snapshots']],
)

const failed = { active: false, hasFailed: true }
testChecks('guest-migrate', { ...migration, guest: stopped }, [
  ['the storage of the copy has failed', { fast: failed }, 'migrate.no-storage'],
  ['the chosen storage has failed', { input: { storage: 'nas' }, nas: failed }, 'migrate.no-storage'],
  ['the copy avoids the failed storage', { input: { storage: 'nas' }, fast: failed }, null],
])

testChecks('guest-migrate', { ...migration, ...reported({}), config: { scsi0: 'nas:101/vm-101-disk-0.raw' } }, [
  ['its shared storage has failed on the target', { nas: failed }, 'migrate.no-storage'],
  ['it is stopped, and does not open the failed storage', { nas: failed, guest: stopped }, null],
  ['the state of its storage is only unknown', { nas: { active: false } }, null],
  ['another storage has failed', { fast: failed }, null],
])

const base = 'fast:base-101-disk-0'
testChecks('guest-migrate', { ...migration, guest: { ...stopped, template: true }, ...withDisk({ volid: base }) }, [
  ['a linked clone needs the template', { files: [file(`${base}/vm-102-disk-0`)] }, 'migrate.base'],
])

testGuard('guest-migrate', 'migrate', migration, [
  ...guestLeft,
  ['its storage fails on the target', { fast: failed }, 'migrate.no-storage'],
  ['another storage fails', { nas: failed }, null],
])
