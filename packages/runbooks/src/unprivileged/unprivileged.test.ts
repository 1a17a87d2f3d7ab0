import { expect, test } from 'vitest'
import { guestRows, isProtected, isTemplate } from '../testing/rows.ts'
import { aclRows, disk, managed, reportWithMounts, snapshot, stopped } from '../testing/samples.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { testSteps, testWarnings } from '../testing/step-tables.ts'
import { plannedCalls, testChecks, testGuard, testUndoGuard } from '../testing/tables.ts'

const net0 = 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:01'
const container: Situation = {
  guest: { kind: 'lxc' },
  config: { unprivileged: null, net0, onboot: '1' },
  'guestUpdate.workingWebPage': () => null,
  'guestUpdate.mayEnterContainers': false,
}
const convert = combine(container, { input: { vmid: 101, storage: 'nas' } })
const ownGuest: Situation = { self: { vmid: 101, node: 'alder' } }
const excluded = { mp0: `${disk}x,mp=/data,size=2G` }

testChecks('container-unprivileged', convert, [
  ...guestRows,
  isTemplate,
  ['the storage is inactive', { nas: { active: false } }, 'backup.inactive'],
  ['Steward runs in it', ownGuest, 'check.self-refused'],
  ['it is a VM', { guest: { kind: 'qemu' } }, 'setting.only-containers'],
  ['it is unprivileged', { config: { unprivileged: '1' } }, 'unprivileged.already'],
  [
    'the node’s backups leave files out',
    { 'GET /nodes/{node}/vzdump/defaults': { 'exclude-path': ['/data'] } },
    'unprivileged.excluded',
  ],
  ['a change is pending', { pending: { cores: '2' } }, 'unprivileged.pending'],
  ['its root is a directory of the node', { config: { rootfs: '/srv/root' } }, 'unprivileged.no-volume'],
  ['it is protected', isProtected[1], null],
  [
    'it is protected, with a volume that backups leave out',
    { config: { ...excluded, protection: '1' } },
    isProtected[2],
  ],
])

testGuard('container-unprivileged', 'backup', { ...convert, atStep: { guest: stopped } }, [
  ['the original is started again', { guest: { status: 'running' } }, 'restore.runs'],
  ['the new VMID is taken', { other: {} }, 'clone.taken'],
])

testGuard('container-unprivileged', 'shutdown', convert, [['the new VMID is taken', { other: {} }, 'clone.taken']])

testUndoGuard('container-unprivileged', 'shutdown', convert, [
  ['the original has moved', { guest: { node: 'beech' } }, 'power.moved'],
])

testWarnings('container-unprivileged', convert, [
  ['it mounts shares itself', { config: { features: 'mount=nfs' } }, 'unprivileged.own-mounts'],
  [
    'it does not answer',
    {
      'guestUpdate.mayEnterContainers': true,
      'node.runCommand': { node: 'alder', status: 0, digest: '', output: 'yes' },
      'guestUpdate.health': null,
    },
    'unprivileged.silent',
  ],
  ['it has snapshots', { 'guest.snapshots': [snapshot('old')] }, 'unprivileged.snapshots'],
  ['it has a raw device line', { 'guest.lxcValues': ['/dev/dri dev/dri none bind'] }, 'unprivileged.entries'],
  [
    'a directory is on a share',
    { config: { mp0: '/mnt/nas,mp=/nas' }, 'node.report': reportWithMounts('/mnt/nas nas:/x nfs4') },
    'unprivileged.other-owners',
  ],
])

const referenced: Situation = {
  guest: managed('started'),
  jobs: { nightly: { vmid: '100,101' } },
  'guest.pool': 'family',
  'GET /cluster/ha/resources': [{ sid: 'ct:101', state: 'started' }],
  'GET /access/acl': aclRows({ '/vms/101': { 'mia@pve': 'PVEAdmin' } }),
}
const moves = 'job-nightly grant-0 revoke-0 pool-join pool-leave ha-add ha-remove ha-resume records'

testSteps('container-unprivileged', convert, [
  ['it runs', {}, 'shutdown backup standby restore finish start records'],
  ['it is stopped', { guest: stopped }, 'backup standby restore finish records'],
  [
    'backups leave out a volume',
    { config: excluded },
    'shutdown include backup exclude standby restore finish start records',
  ],
  ['others name its VMID', referenced, `ha-pause shutdown backup standby restore finish start ${moves}`],
])

test('the original stays off the network, and the node’s directories are only added after the restore', async () => {
  const calls = await plannedCalls('container-unprivileged', combine(convert, { config: { mp0: '/srv,mp=/srv' } }))
  const [, backup, standby, restore, finish] = calls
  expect(backup).toContain('remove=0')
  expect(standby).toMatch(/101\/config.*link_down=1.*onboot=0/)
  expect(restore).toMatch(/rootfs=fast:8.*unprivileged=1/)
  expect(restore).not.toContain('/srv')
  expect(finish).toMatch(/102\/config mp0=\/srv,mp=\/srv,idmap=passthrough onboot=1/)
})

testChecks(
  'container-hand-over',
  combine(container, { input: { vmid: 101, to: 102 }, other: { kind: 'lxc', ...stopped } }),
  [
    ...guestRows,
    ['Steward runs in it', ownGuest, 'check.self-by-hand'],
    ['the twin is gone', { other: null }, 'hand-over.no-twin'],
    ['the twin runs', { other: { status: 'running' } }, 'hand-over.twin-busy'],
    [
      'the other container has another MAC address',
      { 'guest.config': ({ vmid }) => ({ digest: '', pending: {}, values: { net0: `${net0}${vmid}` } }) },
      'hand-over.no-twin',
    ],
  ],
)

const onStandby = {
  guest: stopped,
  config: { net0: `${net0},link_down=1`, onboot: '0' },
  other: { kind: 'lxc' },
} as const

testChecks('guest-delete', combine(container, onStandby, { input: { vmid: 101, replacedBy: 102 } }), [
  ['the original is connected again', { config: { net0 } }, 'delete.not-replaced'],
  ['the original starts at boot again', { config: { onboot: '1' } }, 'delete.not-replaced'],
  ['its copy is gone', { other: null }, 'delete.not-replaced'],
])
