import { expect, test } from 'vitest'
import { testPool, testVmids } from '../shared/guest/test-copy.ts'
import { noQuorum } from '../testing/rows.ts'
import { archive, backup, disk, gib, managed, now, vmConfig } from '../testing/samples.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { plannedCalls, plannedStep, plannedSteps, testChecks, testGuard, type Row } from '../testing/tables.ts'

const vmid = testVmids.first
const backupIn = (seconds: number): Situation => ({
  'restoreTest.backupActivity': { isRunning: false, nextAt: now + seconds },
})

const request: Situation = {
  input: { vmid: 101, storage: 'fast' },
  outputs: { vmid, mark: '101-abc' },
  ...backupIn(86_400),
}
const oldTokenOn = (version: string): Situation => ({ alder: { version }, 'restoreTest.mayUseEmptyBridge': false })
const memoryRows: Row[] = [
  ['the copy leaves the node 256 MiB', { alder: { memoryFree: 1.25 * gib } }, null],
  ['the copy leaves the node less', { alder: { memoryFree: 1.25 * gib - 1 } }, 'restore-test.no-memory'],
]

testChecks('restore-test', request, [
  noQuorum,
  ...memoryRows,
  ['free memory is unknown', { alder: { memoryFree: null } }, 'restore-test.memory-unknown'],
  ['the guest does not exist', { guest: null }, 'schedule.guest-unknown'],
  ['an old token is used on PVE 8', oldTokenOn('8.4.1'), 'restore-test.old-token'],
  ['an old token is used on PVE 9.0', oldTokenOn('9.0.10'), 'restore-test.old-token'],
  ['an old token is used on PVE 9.1', oldTokenOn('9.1.1'), null],
  ['it has no backup', { files: [] }, 'restore-test.no-backup'],
  [
    'the chosen backup is another guest’s',
    { input: { volume: archive }, files: [backup(19, { volid: archive, vmid: 102 })] },
    'restore.gone',
  ],
  ['the copy fills the storage to 89 %', { fast: { free: 19 * gib, filled: 0.81 } }, null],
  ['the copy fills the storage to 91 %', { fast: { free: 17 * gib, filled: 0.83 } }, 'restore-test.no-space'],
  ['free space is unknown', { fast: { free: null } }, 'restore-test.no-space'],
  [
    'a backup is running',
    { 'restoreTest.backupActivity': { isRunning: true, nextAt: null } },
    'restore-test.backup-running',
  ],
  ['a backup starts during the test', backupIn(610), 'restore-test.backup-soon'],
  ['a backup starts after the test', backupIn(630), null],
])

testChecks('restore-test', { ...request, guest: { kind: 'lxc' } }, [
  ['a volume has no size limit', { 'storage.backupConfig': { rootfs: `${disk},size=0` } }, 'restore-test.no-size'],
])

testGuard('restore-test', 'restore', request, [
  ['a hidden guest takes the VMID', { 'guest.ownerOf': { name: null } }, 'template.vmid-taken'],
])

const atStep: Situation = {
  other: { vmid, name: 'restore-test-101' },
  'guest.pool': testPool,
  config: { description: 'Temporary copy: 101-abc', scsi0: `fast:vm-${vmid}-disk-0`, net0: null },
}
const notOurs: Row[] = [
  ['the copy is removed', { other: null }, 'restore-test.not-ours'],
  ['the guest is in another pool', { 'guest.pool': 'family' }, 'restore-test.not-ours'],
  [
    'the guest has another test’s mark',
    { config: { description: 'Temporary copy: 101-xyz' } },
    'restore-test.not-ours',
  ],
  ['the guest has no mark', { config: { description: null } }, 'restore-test.not-ours'],
]

for (const step of ['disconnect', 'stop', 'remove']) testGuard('restore-test', step, { ...request, atStep }, notOurs)

const connections: [string, string][] = [
  ['scsi0', 'local-lvm:vm-101-disk-0'],
  ['scsi0', `local-lvm:vm-${vmid}0-disk-0`],
  ['scsi0', 'local-lvm:base-101-disk-0'],
  ['scsi0', `nas:101/vm-${vmid}-disk-0.raw`],
  ['mp0', 'tank:subvol-101-disk-0,mp=/data'],
  ['efidisk0', disk],
  ['tpmstate0', disk],
  ['unused0', disk],
  ['net0', 'virtio,bridge=vmbr0'],
  ['usb0', 'host=1-1'],
  ['hostpci0', '0000:01:00'],
  ['virtiofs0', 'dirid=media'],
  ['dev0', '/dev/sdb'],
  ['args', '-S'],
]

testGuard('restore-test', 'start', { ...request, atStep }, [
  ...notOurs,
  ...memoryRows,
  ...connections.map(([key, line]): Row => [
    `the copy has ${key}: ${line}`,
    { config: { [key]: line } },
    'restore-test.not-isolated',
  ]),
  ['a network card is pending', { pending: { net0: 'virtio,bridge=vmbr0' } }, 'restore-test.not-isolated'],
  ['HA manages the copy', { other: managed('started') }, 'restore-test.not-isolated'],
  ['the storage is 93 % full', { fast: { filled: 0.93 } }, null],
  ['the storage is 94 % full', { fast: { filled: 0.94 } }, 'restore-test.storage-full'],
])

test.each(['hookscript', 'args', 'ivshmem', 'parallel0', 'dev0'])(
  'a copy that keeps %s is not started',
  async (key) => {
    const situation = { ...request, 'storage.backupConfig': { ...vmConfig, [key]: 'x' } }
    await expect(plannedStep('restore-test', 'start', situation)).rejects.toThrow('no step start')
  },
)

const marked = `storage=fast pool=${testPool} description=Temporary copy for a restore test by Steward: <mark> onboot=0 protection=0`

test('a test protects the backup, restores it without a network, and touches only the copy', async () => {
  expect(await plannedCalls('restore-test', request)).toEqual([
    `PUT /nodes/alder/storage/nas/content/${archive} protected=1`,
    `POST /nodes/alder/qemu vmid=<vmid> archive=${archive} name=restore-test-101 ${marked} net0=virtio,link_down=1`,
    'PUT /nodes/alder/qemu/<vmid>/config delete=net0',
    'POST /nodes/alder/qemu/<vmid>/status/start',
    'POST /nodes/alder/qemu/<vmid>/status/stop',
    'DELETE /nodes/alder/qemu/<vmid> purge=1',
    `PUT /nodes/alder/storage/nas/content/${archive} protected=0`,
  ])
})

test('a container is restored unprivileged, on a new volume', async () => {
  expect(await plannedCalls('restore-test', { ...request, guest: { kind: 'lxc' } })).toContain(
    `POST /nodes/alder/lxc vmid=<vmid> ostemplate=${archive} restore=1 hostname=restore-test-101 ${marked} rootfs=fast:8 unprivileged=1 cmode=shell`,
  )
})

test('a backup that the user has protected stays protected', async () => {
  const calls = await plannedCalls('restore-test', { ...request, files: [backup(19, { protected: true })] })
  expect(calls.filter((call) => call.includes('/content/'))).toEqual([])
})

test('the clean-up also runs after a failure, and reverts only what the test has done', async () => {
  expect((await plannedSteps('restore-test', request)).filter(({ always }) => always)).toMatchObject([
    { id: 'stop' },
    { id: 'wait-for-job' },
    { id: 'remove', reverts: 'restore' },
    { id: 'unprotect', reverts: 'protect' },
    { id: 'result' },
  ])
})

test('a test takes the first free VMID, and a mark of its own', async () => {
  const { outputs } = await plannedStep('restore-test', 'allocate', request)
  const pve = { ...readerFor(atStep), restoreTest: { randomId: () => 'abc' } as never }
  expect([await outputs?.vmid?.(pve, null), await outputs?.mark?.(pve, null)]).toEqual([vmid + 1, '101-abc'])
})

const connected: Situation = { config: { net0: 'virtio,bridge=vmbr0' } }
const isProtected: Situation = { files: [backup(18), backup(19, { protected: true })] }

test.each<[string, string, done: Situation, notDone: Situation]>([
  ['allocate', 'no-vmid', {}, { 'guest.ownerOf': { name: null } }],
  ['allocate', 'vmids-forbidden', {}, { 'cluster.vmidRefusal': 'guest ID 999000099 was used before' }],
  ['protect', 'unprotected', isProtected, {}],
  ['restore', 'not-ours', {}, { 'guest.pool': null }],
  ['disconnect', 'not-isolated', {}, connected],
  ['read-back', 'not-isolated', {}, connected],
  ['stop', 'still-there', { other: { status: 'stopped' } }, {}],
  ['remove', 'still-there', { other: null }, {}],
  ['unprotect', 'still-protected', {}, isProtected],
])('step %s reports %s until PVE shows its result', async (id, key, done, notDone) => {
  const step = await plannedStep('restore-test', id, request)
  const pve = readerFor(combine(atStep, notDone))
  expect(await step.isAlreadyDone?.(pve)).toBeFalsy()
  expect((await step.verify(pve, null))?.key).toBe(`restore-test.${key}`)
  expect(await step.verify(readerFor(combine(atStep, done)), null)).toBeNull()
})

test('a test declares its effects, so that open problems can block it', async () => {
  const kinds = (await plannedSteps('restore-test', request)).flatMap(({ effects = [] }) =>
    effects.map(({ kind }) => kind),
  )
  expect(kinds).toEqual(['relies-on-backup', 'takes-space', 'starts-guest', 'stops-guest', 'deletes-disks'])
})
