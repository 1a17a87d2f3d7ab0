import { expect, test, vi } from 'vitest'
import { backup, disk, gib, now, printed, snapshot, vmConfig } from '../testing/samples.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { reportSpace } from './survey.ts'
import { filled, holding, listed, onlyBackups, surveyOf, thinPool, volume, zfsRoot } from './testing/situations.ts'

/** Each proposal as its kind and its gain in GiB. */
const proposed = async (storage: string | undefined, ...situations: Situation[]) =>
  (await surveyOf(storage, ...situations))?.proposals.map(({ id, gain, isOnlyCopy, isPreselected }) =>
    [
      id.replace(/-\w+$/, ''),
      gain === null ? '?' : Math.round(gain / gib),
      isOnlyCopy && 'only-copy',
      isPreselected && 'ticked',
    ]
      .filter((word) => word !== false)
      .join(' '),
  )
const parts = async (storage: string | undefined, ...situations: Situation[]) =>
  (await surveyOf(storage, ...situations))?.parts.map(({ kind, bytes }) => `${kind} ${bytes / gib}`)

const laptop = volume('nas:import/laptop.raw', 50, { takenAt: now - 3600 })
const share = holding(
  volume('nas:iso/a.iso', 2),
  volume('nas:iso/b.iso', 3),
  volume('nas:iso/own.img', 4),
  laptop,
  volume('nas:300/vm-300-disk-0.raw', 30, { used: 10 * gib }),
  listed(backup(12, { vmid: 400 })),
  listed(backup(11, { vmid: 400, protected: true })),
)

test('proposals are sorted by gain, and only copies are marked and not ticked', async () => {
  expect(await proposed('nas', share)).toEqual([
    'image 50 only-copy',
    'orphan 10 only-copy',
    'iso 5',
    'image 4 only-copy',
    'removed 1 only-copy',
  ])
})

test('what a hidden guest owns or uses is not proposed', async () => {
  const hidden: Situation = {
    'guest.ownerOf': { name: null },
    'space.configLines': [
      { vmid: 900, key: 'scsi0', line: '/mnt/pve/nas/import/laptop.raw' },
      { vmid: 900, key: 'ide2', line: 'nas:iso/a.iso,media=cdrom' },
    ],
  }
  expect(await proposed('nas', share, hidden)).toEqual(['image 4 only-copy', 'iso 3'])
})

test('no disk counts as an orphan while a configuration is unread', async () => {
  const unread = { vmid: 101, kind: 'qemu', node: 'beech', name: 'web', state: 'unknown', values: null } as const
  expect(await proposed('nas', share, { 'space.guests': [unread] })).not.toContain('orphan 10 only-copy')
})

test('a user only gets the proposals that they may carry out, with a note about the others', async () => {
  const limited: Situation = { may: (_, privilege) => privilege !== 'Datastore.Allocate' }
  expect(await proposed('nas', share, limited)).toEqual(['removed 1 only-copy'])
  expect((await surveyOf('nas', share, limited))?.notes).toContainEqual({ key: 'space.note-forbidden' })
})

test('the parts add up to the usage, also where the listed sizes exceed it', async () => {
  expect(await parts('nas', share)).toEqual(['import 50', 'disks 10', 'iso 9', 'backup 2', 'other 26'])
  expect(await parts('nas', share, filled(35.5))).toEqual(['import 25', 'disks 5', 'iso 4.5', 'backup 1'])
})

test('the growth names new files, and adds up to the change since yesterday', async () => {
  const pve = readerFor(combine(share, filled(97), { 'space.usedYesterday': 44 * gib }))
  const report = await reportSpace(pve, { node: 'alder', storage: 'nas' }, async () => [])
  expect(report?.growth.map(({ title, bytes }) => [title.params?.['names'] ?? title.key, bytes / gib])).toEqual([
    ['laptop.raw', 50],
    ['space.grown-rest', 3],
  ])
})

const week = [19, 18, 17, 16, 15].map((day) => backup(day))
const job = { all: '1', storage: 'nas', 'prune-backups': 'keep-daily=7,keep-weekly=2' }
const nightly: Situation = {
  ...holding(...week.map(listed)),
  jobs: { nightly: job },
  'backup.toPrune': week.slice(3).map(({ volid }) => volid),
}

test('a job keeps fewer of its most numerous backups, and its other rules stay', async () => {
  expect((await surveyOf('nas', nightly))?.proposals[0]?.actions.at(-1)).toMatchObject({
    job: 'nightly',
    rules: 'keep-daily=3,keep-weekly=2',
  })
})

test.each<[string, Situation, string[]]>([
  ['a second job has the same guest', { jobs: { nightly: job, weekly: job } }, ['prune 2']],
  [
    'the job also writes to the disks of other nodes',
    { nas: { shared: false }, other: { node: 'beech' } },
    ['prune 2'],
  ],
  [
    'the job would push out a former guest’s backups',
    holding(...[...week, backup(10, { former: 'same-type' })].map(listed)),
    ['prune 2', 'former 1 only-copy'],
  ],
  [
    'only damaged backups would stay',
    holding(...week.map((file, at) => listed(at < 3 ? { ...file, fault: 'damaged' } : file))),
    [],
  ],
  [
    'the job never prunes',
    { jobs: { nightly: { all: '1', storage: 'nas', remove: '0', 'prune-backups': 'keep-last=9' } } },
    ['prune 2'],
  ],
  ['the storage deduplicates', { nas: { kind: 'pbs' } }, ['retention ?']],
  ['a Backup Server refuses it', { nas: { kind: 'pbs' }, 'backup.refusesPruning': true }, []],
])('pruning, if %s', async (_, change, expected) => {
  expect(await proposed('nas', nightly, change)).toEqual(expected)
})

test.each<[number, number, string, string | undefined]>([
  [3, 27, 'keep-all=1', 'keep-last=2'],
  [3, 26, 'keep-daily=7', 'keep-last=2'],
  [2, 40, 'keep-last=2', 'keep-last=1'],
  [5, 19, 'keep-all=1', 'keep-last=4'],
  [9, 11, 'keep-all=1', 'keep-last=3,keep-monthly=3'],
  [3, 20, 'keep-all=1', undefined],
  [1, 90, 'keep-all=1', undefined],
])('with %i backups of %i GiB in 100 and %s, the job is offered %s', async (count, gibs, before, rules) => {
  const proposals = (await surveyOf('nas', onlyBackups(count, gibs, before)))?.proposals
  expect(proposals?.map(({ isPreselected, actions }) => [isPreselected, actions.at(-1)])).toMatchObject(
    rules === undefined ? [] : [[false, { rules }]],
  )
})

test('a single backup is not proposed just to get below 80 %', async () => {
  expect(await proposed('nas', onlyBackups(3, 5), filled(88))).toEqual([])
})

test('without a job, the few backups that fill a storage are pruned once', async () => {
  expect(await proposed('nas', onlyBackups(2, 40), { jobs: {} })).toEqual(['prune 40 only-copy'])
})

const unused: Situation = { config: { unused0: 'fast:vm-101-disk-1' }, ...holding(volume('fast:vm-101-disk-1', 8)) }

test.each<[string, Situation, string[]]>([
  ['its data is full', thinPool(100, 13), ['grow-data 15 ticked']],
  ['its metadata is full', thinPool(40, 97), ['grow-metadata 0 ticked']],
  ['both are full', thinPool(97, 97), ['grow-metadata 0 ticked', 'grow-data 12 ticked']],
  ['its group is full too', thinPool(100, 97, { groupFree: 0 }), []],
  ['a container runs on it', { guest: { kind: 'lxc' } }, ['trim ?']],
  ['a VM has an agent and discard', { config: { agent: '1', scsi0: `${disk},discard=on` } }, ['trim ?']],
  ['a VM has no discard', { config: { agent: '1' } }, []],
  ['a disk is unused', unused, ['unused ? only-copy']],
  [
    'SSH reports its size',
    { ...unused, 'node.runCommand': printed(`  ssd/vm-101-disk-1 ${8 * gib} 25.00\n  ssd/root 99\n`) },
    ['unused 2 only-copy'],
  ],
  ['a snapshot has that disk', { ...unused, 'guest.snapshots': [snapshot('a')] }, []],
  [
    'another guest has that disk',
    { ...unused, 'space.configLines': [{ vmid: 102, key: 'unused0', line: 'fast:vm-101-disk-1' }] },
    [],
  ],
  ['its guest is locked', { ...unused, guest: { lock: 'backup' } }, []],
])('a thin pool, if %s', async (_, change, expected) => {
  expect(await proposed('fast', thinPool(50, 10), change)).toEqual(expected)
})

test('the configurations are read once, because each reading waits for the slowest node', async () => {
  const read = vi.fn<() => []>(() => [])
  await surveyOf('fast', unused, { 'space.configLines': read, 'storage.usersOf': read })
  expect(read).toHaveBeenCalledOnce()
})

test('the nominal size of a thin disk never counts as usage', async () => {
  expect(await parts('fast', thinPool(50, 10), holding(volume(disk, 8)))).toEqual(['unmeasured 50'])
})

test('ZFS shows what snapshots and reservations hold', async () => {
  const zfs: Situation = {
    ...holding(volume(disk, 60)),
    fast: { kind: 'zfspool' },
    config: { ...vmConfig, parent: 'a' },
    'guest.snapshots': [snapshot('a')],
    storageConfigs: [{ id: 'fast', settings: { type: 'zfspool', pool: 'tank' }, key: null }],
    'node.runCommand': printed(
      `tank/vm-101-disk-0\t${90 * gib}\t${20 * gib}\t${40 * gib}\ntank/vm-101-disk-0@a\t${20 * gib}\t-\t-\n`,
    ),
  }
  expect(await parts('fast', zfs)).toEqual(['reserved 40', 'disks 30', 'snapshots 20', 'other 7'])
  const withoutSsh: Situation = {
    'node.runCommand': null,
    'storage.volume': { bytes: 60 * gib, used: 30 * gib, format: 'raw', path: '' },
  }
  expect(await parts('fast', zfs, withoutSsh)).toEqual(['disks 30', 'unmeasured 67'])
  expect(await proposed('fast', zfs)).toEqual(['unreserve 40', 'snapshots 20 only-copy'])
})

test('a root disk has its sizes over SSH, and only mount points count as hiding files', async () => {
  expect(await proposed(undefined)).toEqual(['packages ?', 'journal ? only-copy', 'covered ? only-copy'])
  const output = `${3 * gib}\tvar/log/journal\n4096\tvar/cache/apt/archives\n${60 * gib}\tmnt/pve/nas\n${gib}\tmnt/pve/local\n`
  expect(await proposed(undefined, { 'node.runCommand': printed(output) })).toEqual([
    'covered 60 only-copy',
    'journal 3 only-copy',
  ])
})

test.each(['/', '/etc', '/mnt/pve', '/mnt/..', '/mnt/a b', "/mnt/a';reboot"])(
  'nothing is deleted under the mount point %s',
  async (path) => {
    const configs = [{ id: 'nas', settings: { type: 'nfs', path }, key: null }]
    expect(await proposed(undefined, { storageConfigs: configs })).toEqual(['packages ?', 'journal ? only-copy'])
  },
)

test('the files of a storage that works from the root disk are not hidden files', async () => {
  const size = { used: 97 * gib, total: 100 * gib }
  const boundToItself: Situation = {
    storageConfigs: [{ id: 'nas', settings: { type: 'dir', path: '/mnt/data', is_mountpoint: '1' }, key: null }],
    'space.polledSizes': [size, { storage: 'nas', ...size }],
  }
  expect(await proposed(undefined, boundToItself)).toEqual(['packages ?', 'journal ? only-copy'])
})

test('a root disk on ZFS includes the datasets beside it, but no other disk that is as full', async () => {
  expect(await parts(undefined, holding(laptop), zfsRoot(1))).toEqual(['import 50', 'system 49'])
  expect(await parts(undefined, holding(laptop), zfsRoot(1, '/mnt/usb'))).toEqual(['system 7'])
})

test.each<[string, Record<string, string>, number]>([
  ['fast:subvol-300-disk-0', { mp0: '/tank/subvol-300-disk-0/photos,mp=/a' }, 0],
  ['fast:vm-300-disk-0', { scsi1: '/dev/mapper/ssd-vm--300--disk--0' }, 0],
  ['fast:iso/boot.img', { args: '-drive file=/var/lib/vz/template/iso/boot.img,if=none' }, 0],
  ['fast:vm-101-disk-1', { unused0: 'fast:vm-101-disk-1', scsi1: '/dev/ssd/vm-101-disk-1' }, 0],
  ['fast:vm-300-disk-0', { args: '-drive file=rbd:guests/vm-300-disk-0:id=admin' }, 0],
  ['fast:iso/my disc.iso', { 'lxc.mount.entry': '/a a none bind\n/iso/my\\040disc.iso b none bind' }, 0],
  ['fast:subvol-300-disk-0', { 'lxc.rootfs.path': 'overlay:/tank/subvol-300-disk-0:/upper' }, 0],
  ['fast:300/vm-300-disk-0.raw', { scsi1: '/btrfs/images/300/vm-300-disk-0/disk.raw' }, 0],
  ['fast:vm-9999-pvc-1f0e', {}, 0],
  ['fast:vm-300-disk-1', { scsi1: '/dev/ssd/vm-300-disk-10', scsi2: 'nas:300/vm-300-disk-1' }, 1],
])('%s, beside a guest with %j, has %i proposals', async (volid, config, count) => {
  expect(await proposed('fast', holding(volume(volid, 8)), { config })).toHaveLength(count)
})

test.each([
  ['tank', 0],
  ['other', 1],
])('an unused disk on tank, while its name is attached from a storage on %s, has %i proposals', async (pool, count) => {
  const second: Situation = {
    config: { scsi1: 'second:vm-101-disk-1' },
    storageConfigs: [
      { id: 'fast', settings: { type: 'zfspool', pool: 'tank' }, key: null },
      { id: 'second', settings: { type: 'zfspool', pool, sparse: '1' }, key: null },
    ],
  }
  expect(await proposed('fast', unused, second)).toHaveLength(count)
})

test('of a reused VMID, only the unprotected backups of other guests are proposed, under all their names', async () => {
  const former = (day: number, notes: string) => ({ ...listed(backup(day, { former: 'same-type' })), notes })
  const files = [former(10, 'wiki'), former(11, 'blog')]
  const kept = [former(12, 'web'), { ...former(13, 'blog'), protected: true }, listed(backup(14))]
  expect((await surveyOf('nas', holding(...files, ...kept)))?.proposals).toMatchObject([
    {
      isOnlyCopy: true,
      isPreselected: false,
      title: { params: { name: 'blog, wiki (101)' } },
      actions: files.map(({ volid }) => ({ volid })),
    },
  ])
})

const secondDisk = { scsi1: 'nas:101/vm-101-disk-1.raw,size=8G' }
const mounted = (mount: string, key: string) => ({ mount, disk: key, type: 'ext4', bytes: gib, device: null })
const grownInside = async () => [
  { mount: '/', bytes: gib },
  { mount: '/a', bytes: 2 * gib },
]

test.each<[string, Situation, number[]]>([
  ['all its disks are here', {}, [3]],
  [
    'one is elsewhere',
    { config: secondDisk, 'guest.fileSystems': [mounted('/', 'scsi1'), mounted('/a', 'scsi0')] },
    [2],
  ],
  ['its agent does not say which', { config: secondDisk, 'guest.fileSystems': null }, []],
  ['the whole disk occupies less', holding(volume(disk, 8, { used: gib })), [1]],
  ['it is a container', { guest: { kind: 'lxc' } }, [1]],
  ['the storage is thick', { fast: { kind: 'lvm' } }, []],
])('the growth of a guest’s disks, if %s', async (_, change, expected) => {
  const pve = readerFor(combine(filled(97), { 'space.usedYesterday': null }, change))
  const report = await reportSpace(pve, { node: 'alder', storage: 'fast' }, grownInside)
  expect(report?.growth.map(({ bytes }) => bytes / gib)).toEqual(expected)
})

test('an image that Steward has downloaded is no only copy, unlike one with a similar name', async () => {
  const images = holding(
    volume('nas:import/debian-13-20261026-2843.qcow2', 2),
    volume('nas:import/debian-13-mine.qcow2', 1),
  )
  expect(await proposed('nas', images)).toEqual(['image 2', 'image 1 only-copy'])
})
