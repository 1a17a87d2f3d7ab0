import { expect, test } from 'vitest'
import { noQuorum } from '../testing/rows.ts'
import { backup, gib, now, snapshot } from '../testing/samples.ts'
import { combine, readerFor } from '../testing/situation.ts'
import { testSteps, testVerify, testWarnings } from '../testing/step-tables.ts'
import { planIn, plannedCalls, plannedStep, testChecks, testGuard } from '../testing/tables.ts'
import { freeSpace } from './free-space.ts'
import { filled, holding, listed, onlyBackups, thinPool, ticking, volume, zfsRoot } from './testing/situations.ts'

const [laptop, iso] = [volume('nas:import/laptop.raw', 50), volume('nas:iso/a.iso', 4)]
const image = await ticking('nas', /^image/, holding(laptop, iso))
const isos = await ticking('nas', /^iso/, holding(laptop, iso))
const growth = await ticking('fast', /^grow/, thinPool(100, 10))
const removed = await ticking('nas', /^removed/, holding(listed(backup(12, { vmid: 102 }))))

test('only what was ticked is deleted, after the storage’s name was typed', async () => {
  expect(await plannedCalls('free-space', image)).toEqual([
    'DELETE /nodes/alder/storage/nas/content/nas:import/laptop.raw',
  ])
  const { plan } = await planIn('free-space', image)
  expect(plan).toMatchObject({
    confirm: 'nas',
    impact: { data: 'lost' },
    needs: [{ path: '/storage/nas', privilege: 'Datastore.Allocate' }],
  })
  expect(plan.checks.slice(0, 2).map(({ says }) => says)).toEqual([
    { key: 'space.forecast', params: { size: '50 GiB', before: 97, percent: 47 } },
    { key: 'space.only-copy', params: { name: 'laptop.raw' } },
  ])
})

test('growing a pool names the pool and its new size, and needs no typed name', async () => {
  const { plan } = await planIn('free-space', growth)
  expect([plan.confirm, plan.steps[0]?.act]).toMatchObject([null, { command: 'lvextend --size 117760m ssd/guests' }])
})

testChecks('free-space', isos, [
  noQuorum,
  ['the storage has failed', { nas: { active: false } }, 'space.inactive'],
  ['another ISO image has arrived', holding(iso, volume('nas:iso/new.iso', 1)), 'space.outdated'],
  ['an unticked file is gone', holding(iso), null],
])

testWarnings('free-space', growth, [['a container runs on the full pool', { guest: { kind: 'lxc' } }, 'space.exposed']])

testWarnings('free-space', combine(growth, thinPool(90, 10), { other: { kind: 'lxc' } }), [
  ['a paused VM shows that the pool has been full', { guest: { qmp: 'io-error' } }, 'space.exposed'],
])

testWarnings('free-space', await ticking('fast', /^grow-metadata/, thinPool(50, 90)), [
  ['the data stays full', thinPool(100, 90), 'space.forecast-same'],
])
testWarnings('free-space', await ticking('fast', /^grow-data/, thinPool(85, 90)), [
  ['the metadata stays full', thinPool(85, 100), 'space.metadata-stays'],
])
testWarnings('free-space', combine(isos, filled(70)), [
  ['a backup is too large even then', holding(iso, listed(backup(19, { bytes: 47 * gib }))), 'space.backup-too-large'],
])

test('once the next backup fits, the result offers to run its job', async () => {
  const situation = await ticking('nas', /^retention/, onlyBackups(3, 27))
  const input = freeSpace.input.parse(situation.input)
  const readings = await freeSpace.read(input, readerFor(situation))
  expect(freeSpace.checks(input, readings)).toContainEqual(expect.objectContaining({ id: 'backup', level: 'ok' }))
  expect(freeSpace.checks(input, readings).map(({ says }) => says.key)).toContain('space.keep-why')
  expect(freeSpace.next?.(input, readings, new Set())).toMatchObject([
    { runbook: 'backup-job-run', input: { id: 'nightly' } },
  ])
})

testSteps('free-space', growth, [
  ['a VM was paused by the storage', { guest: { qmp: 'io-error' } }, 'grow-1 usage resume-101 statistics'],
  ['a VM was paused by its user', { guest: { qmp: 'paused' } }, 'grow-1 usage statistics'],
  ['a VM was paused by another storage', { guest: { qmp: 'io-error', node: 'beech' } }, 'grow-1 usage statistics'],
])
testSteps('free-space', removed, [['only a garbage collection frees the space', { nas: { kind: 'pbs' } }, 'backup-1']])

testVerify('free-space', 'usage', image, [
  ['it is below the promised 80 %', filled(79), 'succeeds'],
  ['it is at 80 %', filled(80), 'fails'],
])
testVerify('free-space', 'usage', isos, [
  ['half of the gain shows', filled(95), 'succeeds'],
  ['the server keeps the deleted data', {}, 'fails'],
])

testGuard('free-space', 'file-1', isos, [
  ['the file is replaced', holding({ ...iso, takenAt: now }), 'space.replaced'],
  ['a VM gets its path', { config: { args: '-cdrom /mnt/pve/nas/template/iso/a.iso' } }, 'storage.in-use'],
  ['the image is inserted', { config: { ide2: `${iso.volid},media=cdrom` } }, 'storage.in-use'],
])
testGuard('free-space', 'file-1', await ticking('fast', /^orphan/, holding(volume('fast:vm-102-disk-0', 8))), [
  ['a guest takes the VMID', { other: {} }, 'space.vmid-taken'],
])
testGuard('free-space', 'backup-1', removed, [['the guest is restored', { other: {} }, 'space.vmid-taken']])

testVerify('free-space', 'metadata', await ticking('fast', /^grow-data/, thinPool(90, 100)), [
  ['only the data has room', thinPool(60, 100), 'fails'],
  ['the metadata has room too', thinPool(60, 50), 'succeeds'],
])

const former = backup(12, { former: 'same-type' })
testGuard(
  'free-space',
  'backup-1',
  await ticking('nas', /^former/, holding(listed(former)), { 'backup.files': [former] }),
  [
    ['a restore has begun', { guest: { lock: 'create' } }, 'space.owner-changed'],
    ['the former guest is back', { 'backup.files': [backup(12)] }, 'space.owner-changed'],
  ],
)

testVerify('free-space', 'usage', await ticking(undefined, /^image/, holding(laptop), zfsRoot(1)), [
  ['the ZFS pool of a root disk is below 80 %', zfsRoot(21), 'succeeds'],
  ['only the system’s dataset is', zfsRoot(10), 'fails'],
])

const spare = 'fast:vm-101-disk-1'
testGuard(
  'free-space',
  'unused-1',
  await ticking('fast', /^unused/, holding(volume(spare, 8)), { config: { unused0: spare } }),
  [
    [
      'the disk is attached, and another takes its slot',
      { config: { scsi1: spare, unused0: 'fast:vm-101-disk-2' } },
      'config.changed',
    ],
    [
      'another guest attaches it',
      { 'space.configLines': [{ vmid: 102, key: 'scsi0', line: spare }] },
      'storage.in-use',
    ],
    ['another setting changes', { config: { cores: '4' } }, null],
  ],
)

testGuard(
  'free-space',
  'snapshot-1',
  await ticking('fast', /^snapshots/, { config: { parent: 'a' }, 'guest.snapshots': [snapshot('a')] }),
  [['a new snapshot has its name', { 'guest.snapshots': [snapshot('a', { takenAt: now })] }, 'space.replaced']],
)

const kernels = ['6.8.4-2-pve', '6.8.8-1-pve'].map((version) => ({ version, package: `proxmox-kernel-${version}` }))
testGuard('free-space', 'kernels-1', await ticking(undefined, /^kernels/, { 'space.oldKernels': kernels }), [
  ['the node boots one of them', { 'space.oldKernels': kernels.slice(1) }, 'space.outdated'],
])

test('the receipt of an earlier command proves nothing', async () => {
  const root = await ticking(undefined, /^journal/)
  const step = await plannedStep('free-space', 'journal-1', root)
  const withLine = (line: string | null) =>
    readerFor(
      combine(root, {
        'GET /nodes/{node}/syslog': ({ service }) => (line ? [{ t: `${line} Started ${service}.service` }] : []),
      }),
    )
  const before = (await step.capture?.(withLine('Monday'))) ?? null
  const results = await Promise.all(['Monday', null, 'Tuesday'].map((line) => step.verify(withLine(line), before)))
  expect(results.map((problem) => problem === null)).toEqual([false, false, true])
})
