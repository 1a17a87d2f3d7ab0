import {
  bootParts,
  diskBytes,
  diskRows,
  linkOf,
  member,
  mirroredNode,
  mirrorOf,
  vdev,
  zfsParts,
  zfsPool,
} from '@steward/verdicts/disks/testing'
import { expect, test } from 'vitest'
import { isRiskyAct } from '../acts.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { testWarnings } from '../testing/step-tables.ts'
import { plannedStep, plannedSteps, testChecks, testGuard, type Row } from '../testing/tables.ts'
import { testWrite } from '../testing/writes.ts'
import { nodeWith, withDisks, withGuest, withPools } from './testing/situations.ts'

const tank = (more: object, second = member('C')) => withPools(zfsPool('tank', mirrorOf(member('B'), second), more))
const resilvering = (percent: number) => ({ scan: `resilver in progress, ${percent}.00% done` })
const resilvered = { scan: 'resilvered 1T in 01:00:00 with 0 errors' }
const damaged = { errors: '2 data errors' }
const busy: Row[] = [
  ['the pool is gone', withPools(), 'zfs.missing'],
  ['the pool is suspended', tank({ health: 'SUSPENDED' }), 'zfs.failed'],
  ['a resilver runs', tank(resilvering(5)), 'zfs.resilvering'],
]

const pool = { ...nodeWith({ pool: 'tank' }), ...tank({ scan: 'scrub repaired 0B in 00:00:01 with 0 errors' }) }
testChecks('zfs-scrub', pool, busy)
testGuard('zfs-scrub', 'scrub', pool, busy)
for (const scan of ['scrub in progress', 'scrub repaired 0B in 00:00:02 with 0 errors'])
  testWrite('zfs-scrub', 'scrub', pool, {
    sends: 'alder: zfs-scrub tank',
    done: tank({ scan }),
    notDone: { 'a resilver has ended': tank(resilvered) },
  })

testChecks('zfs-clear-errors', pool, [...busy, ['data is damaged', tank(damaged), 'zfs.damaged']])
testWrite(
  'zfs-clear-errors',
  'clear',
  { ...pool, ...tank({}, member('C', { cksum: 1.2 })) },
  { sends: 'alder: zpool clear tank', done: tank({}) },
)

const replacement = nodeWith({ pool: 'tank', old: 'C', serial: 'D' })
const replacing = vdev('replacing-1', member('C'), member('D'))
const unfit: Row[] = [
  ...busy,
  ['the pool has a checkpoint', tank({ checkpoint: 'created' }), 'zfs-replace.checkpoint'],
  ['a vdev is being removed', tank({ remove: 'Evacuation of sdx in progress' }), 'zfs-replace.removing'],
  ['a vdev was removed', tank({ remove: 'Removal of vdev 1 copied 1G' }), null],
  ['the new disk is gone', withDisks(), 'disks.missing'],
  ['the new disk is mounted', withDisks(diskRows('d', ['vfat*'])), 'disks.in-use'],
  ['a VM has the new disk', withGuest({ scsi1: linkOf('D') }), 'disks.of-guest'],
  ['the old disk has left the pool', tank({}, member('E')), 'zfs-replace.no-member'],
]

testChecks('zfs-disk-replace', replacement, [
  ...unfit,
  [
    'the old disk is a spare in use',
    tank({
      children: [
        vdev('tank', vdev('mirror-0', member('B'), vdev('spare-1', member('E'), member('C')))),
        vdev('spares', member('C')),
      ],
    }),
    'zfs-replace.spare',
  ],
  ['the new disk is the healthy one', { input: { serial: 'B' } }, 'disks.of-pool'],
  ['the new disk has partitions', withDisks(diskRows('d', ['ntfs'])), 'disks.not-empty'],
  ['the new disk is smaller', withDisks(diskRows('d', [], { size: diskBytes * 0.99 })), 'zfs-replace.too-small'],
  ['the new disk has no link', withDisks(diskRows('d', [], { by_id_link: undefined })), 'zfs-replace.no-link'],
])
testGuard('zfs-disk-replace', 'replace', replacement, [
  ...unfit,
  ['the new disk was formatted', withDisks(diskRows('d', ['ext4'])), 'disks.changed'],
  ['the command is just partitioning it', withDisks(diskRows('d', zfsParts)), null],
])
testWarnings('zfs-disk-replace', replacement, [
  ['a scrub runs', tank({ scan: 'scrub in progress' }), 'zfs-replace.cancels-scrub'],
  ['data is damaged', tank(damaged), 'zfs.damaged'],
])
testWrite('zfs-disk-replace', 'replace', replacement, {
  sends: `alder: zpool replace tank ${linkOf('C', 1)} ${linkOf('D')}`,
  done: tank(resilvering(1), replacing),
})
testWrite('zfs-disk-replace', 'resilver', replacement, {
  sends: null,
  done: tank(resilvered, member('D')),
  notDone: {
    'it is past 100 %': tank(resilvering(103), member('D')),
    'the old disk is still attached': tank(resilvered, replacing),
    'data is damaged': tank({ ...resilvered, ...damaged }, member('D')),
    'the new disk has errors': tank(resilvered, member('D', { write: 3 })),
  },
})

test('stops following a resilver that damaged data has restarted', async () => {
  const step = await plannedStep('zfs-disk-replace', 'resilver', replacement)
  const reasons = []
  for (const percent of [0, 90, 2]) {
    const pve = readerFor(combine(replacement, tank({ ...resilvering(percent), ...damaged }, replacing)))
    await step.verify(pve, null)
    reasons.push((await step.abortReason?.(pve))?.key)
  }
  expect(reasons).toEqual([undefined, undefined, 'zfs.damaged'])
})

async function commandsOf(situation: Situation, id: 'zfs-disk-replace' | 'disk-make-bootable' = 'zfs-disk-replace') {
  const acts = (await plannedSteps(id, situation)).flatMap(({ act }) => act ?? [])
  expect(new Set(acts.map((act) => act.kind === 'person' && isRiskyAct(act)))).toEqual(new Set([true]))
  return acts
    .flatMap((act) => (act.kind === 'person' ? act.commands.flatMap(({ lines }) => lines) : []))
    .filter((line) => line.includes('/dev/'))
}

test('names a missing disk by its GUID, although the new one has its former path', async () => {
  const histories = new Map([['GONE', { firstSeenAt: 0, lastSeenAt: 0, badSectors: [], poolPath: '/dev/sdd' }]])
  const gone = tank({ health: 'DEGRADED' }, { name: '1234', state: 'UNAVAIL', msg: 'was /dev/sdd' })
  const situation = combine(replacement, gone, {
    input: { old: 'GONE' },
    'disks.health': { disks: [], readAt: null, histories },
  })
  expect(await commandsOf(situation)).toEqual([`zpool replace tank 1234 ${linkOf('D')}`])
})

test('quotes a link, which comes from the disk’s firmware', async () => {
  const hostile = withDisks(diskRows('d', [], { by_id_link: '/dev/disk/by-id/ata-$(id);_D' }))
  expect((await commandsOf(combine(replacement, hostile)))[0]).toContain(" '/dev/disk/by-id/ata-$(id);_D'")
})

const bootPool = (...loaders: string[]) => nodeWith({ pool: 'rpool', old: 'B', serial: 'D' }, mirroredNode(loaders))

test.each([
  ['uefi', ''],
  ['grub', ' grub'],
])(
  'a disk of a root pool with %s gets boot partitions, and no command names the healthy disk',
  async (loader, mode) => {
    expect(await commandsOf(bootPool(loader, loader))).toEqual([
      `sgdisk -g -n2:1M:+512M -t2:EF00 -n3:0:0 -t3:BF01 -a1 -n1:24K:+1000K -t1:EF02 ${linkOf('D')}`,
      `proxmox-boot-tool format ${linkOf('D', 2)} --force`,
      `proxmox-boot-tool init ${linkOf('D', 2)}${mode}`,
      `zpool replace rpool ${linkOf('B', 3)} ${linkOf('D', 3)}`,
    ])
  },
)

const withoutLoader: Row = [
  'no boot loader is known',
  { 'disks.report': { ...mirroredNode().report!, boot: null }, 'node.report': { files: {}, outputs: {}, failed: [] } },
  'boot-disk.no-loader',
]
const partitioned = {
  'GET /nodes/{node}/disks/list': [...mirroredNode().disks, ...diskRows('d', [...bootParts, 'ZFS'])],
}
testChecks('zfs-disk-replace', bootPool('uefi'), [withoutLoader])
testGuard('zfs-disk-replace', 'boot-loader', { ...bootPool('uefi'), atStep: partitioned }, [
  ['a VM has the new disk', withGuest({ scsi1: linkOf('D') }), 'disks.of-guest'],
])

const unregistered = nodeWith({ serial: 'B' }, mirroredNode(['grub']))
const wholeDisk: Row = ['ZFS fills the disk', nodeWith({}, mirroredNode(['grub'], zfsParts)), 'boot-disk.no-partition']
testChecks('disk-make-bootable', unregistered, [
  withoutLoader,
  wholeDisk,
  ['the disk is not in the pool', { ...partitioned, input: { serial: 'D' } }, 'boot-disk.no-partition'],
])
testGuard('disk-make-bootable', 'boot-loader', unregistered, [wholeDisk])

test('an existing EFI partition is only formatted if it is empty', async () => {
  expect((await commandsOf(unregistered, 'disk-make-bootable'))[0]).toBe(
    `proxmox-boot-tool format ${linkOf('B', 2)} || true`,
  )
  expect(await commandsOf(combine(unregistered, { input: { serial: 'A' } }), 'disk-make-bootable')).toEqual([
    `proxmox-boot-tool init ${linkOf('A', 2)} grub`,
  ])
})

test('the errors of an earlier scrub do not stop a resilver that has yet to begin', async () => {
  const step = await plannedStep('zfs-disk-replace', 'resilver', replacement)
  const pve = readerFor(combine(replacement, tank({ scan: 'scrub repaired 0B in 00:00:01 with 3 errors' }, replacing)))
  await step.verify(pve, null)
  expect(await step.abortReason?.(pve)).toBeNull()
})

test('the firmware decides on the boot loader once the only bootable disk has failed', async () => {
  const secure = { 'GET /nodes/{node}/status': { 'boot-info': { mode: 'efi', secureboot: true } } }
  expect(await commandsOf(combine(bootPool(), secure))).toContain(`proxmox-boot-tool init ${linkOf('D', 2)} grub`)
})
