import {
  diskRows,
  linkOf,
  member,
  mirroredNode,
  reportOf,
  rootMounts,
  usualNode,
  zfsPool,
} from '@steward/verdicts/disks/testing'
import { expect, test } from 'vitest'
import { ReadRefused } from '../reader/errors.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { withDatasets } from '../testing/zfs.ts'
import { surveyDisks } from './survey.ts'
import { nodeWith, withDisks, withGuest, withPools, withStorage } from './testing/situations.ts'

const survey = (...changes: Situation[]) => surveyDisks(readerFor(combine(nodeWith({}), ...changes)), 'alder')
const rowOf = async (id: string, ...changes: Situation[]) =>
  (await survey(...changes)).disks.find((disk) => disk.id === id)
const nothing = { node: 'safe', guests: [], files: [], backups: [], isIncomplete: false }

test('says what is on each disk, and what its failure loses', async () => {
  expect((await survey()).disks.slice(0, 4)).toMatchObject([
    {
      holdsRoot: true,
      storages: ['fast', 'local'],
      guests: ['web'],
      loss: { node: 'lost', guests: [{ state: 'lost' }], isIncomplete: false },
    },
    { storages: ['tank'], partners: ['sdc'], loss: nothing, health: { state: 'unknown' } },
    { partners: ['sdb'] },
    { isUnused: true, obstacle: null, loss: nothing },
  ])
})

test('a mirror protects even what could not be traced', async () => {
  const untraced = withGuest({ scsi0: 'gone:vm-101-disk-0' })
  expect((await rowOf('A', untraced))?.loss.guests).toMatchObject([{ state: 'unknown' }])
  expect((await rowOf('B', untraced))?.loss).toEqual(nothing)
})

test('a mirror whose other disk is failing protects nothing', async () => {
  const health = { disks: diskRows('c', [], { health: 'FAILED!' }), readAt: 1, histories: new Map() }
  const changes = [withGuest({ rootfs: 'fast:vm-101-disk-0', mp0: '/tank/photos,mp=/a' }), { 'disks.health': health }]
  expect(await rowOf('B', ...changes)).toMatchObject({
    failingPartners: ['sdc'],
    loss: { files: [{ source: '/tank/photos', guests: ['web'] }] },
  })
  expect((await rowOf('C', ...changes))?.loss).toEqual(nothing)
})

test('the only disk that can boot takes the node with it', async () => {
  const { disks } = await survey(nodeWith({}, mirroredNode(['uefi'])))
  expect(disks.slice(0, 2).map(({ boot, loss }) => `${boot} ${loss.node}`)).toEqual([
    'boots unbootable',
    'unregistered safe',
  ])
})

test('content that cannot be traced is never “nothing”', async () => {
  expect((await rowOf('D', withDisks(diskRows('d', ['linux_raid_member']))))?.loss.isIncomplete).toBe(true)
})

test('a hidden guest keeps its disk from being offered, and is not named', async () => {
  const found = await survey(
    withGuest({ scsi0: 'fast:vm-101-disk-0', scsi1: `${linkOf('D')},backup=0` }, { isHidden: true }),
  )
  expect(found.disks[3]).toMatchObject({ isUnused: false, loss: { isIncomplete: true } })
  expect(JSON.stringify(found)).not.toMatch(/web|\b101\b/)
})

function refuse(): never {
  throw new ReadRefused('Permission check failed')
}

test('a user who may not list pools sees their disks, but not as unused', async () => {
  expect(await rowOf('B', { 'GET /nodes/{node}/disks/zfs': refuse, 'GET /storage': [] })).toMatchObject({
    isUnused: false,
  })
})

const withMounts = (...mounts: string[]): Situation => ({
  'disks.report': reportOf(usualNode.disks, { mounts: [...rootMounts, ...mounts] }),
})

test.each([
  ['192.0.2.1', 'unknown'],
  ['alder.lan', 'unknown'],
  ['192.0.2.40', 'backup'],
])('a Backup Server at %s leaves a guest of the node at 192.0.2.1: %s', async (server, state) => {
  const guest = withGuest({ scsi0: 'fast:vm-101-disk-0' }, { backups: [{ volid: 'vault:backup/a', takenAt: 1 }] })
  const report = { ...reportOf(usualNode.disks, { mounts: rootMounts }), addresses: ['192.0.2.1'] }
  const row = await rowOf('A', guest, withStorage({ storage: 'vault', type: 'pbs', server }), {
    'disks.report': report,
  })
  expect(row?.loss.guests).toMatchObject([{ state }])
})

test('a pool that is a storage also loses the owner’s datasets, and detached disks', async () => {
  const guest = withGuest({ scsi0: 'fast:vm-101-disk-0', unused0: 'tank:vm-101-disk-1' })
  const row = await rowOf(
    'B',
    guest,
    withPools(zfsPool('tank', [member('B')])),
    withMounts('/tank/photos tank/photos zfs'),
  )
  expect(row?.loss.files.map(({ source }) => source)).toEqual(['tank:vm-101-disk-1', '/tank/photos'])
})

test('a member of a RAID array is not offered while such an array is mounted', async () => {
  const raid = withDisks(diskRows('d', ['linux_raid_member']))
  expect((await rowOf('D', raid))?.obstacle).toBeNull()
  expect((await rowOf('D', raid, withMounts('/srv /dev/md0 ext4')))?.obstacle?.key).toBe('disks.maybe-of-storage')
})

test.each([
  [200 * 1024 ** 2, ['/tank', 'dumps']],
  [98_304, ['dumps']],
])('a pool’s top directory with %i bytes is lost as %j', async (own, sources) => {
  const storages = [...usualNode.storages, { storage: 'dumps', type: 'dir', path: '/tank/dumps' }]
  const single = nodeWith({}, { ...usualNode, storages, pools: [zfsPool('tank', [member('B')])] })
  const { disks } = await surveyDisks(readerFor(combine(single, withDatasets({ name: 'tank', own }))), 'alder')
  expect(disks[1]?.loss.files.map(({ source }) => source)).toEqual(sources)
})

test.each([
  [{}, true],
  [withDatasets({ name: 'tank' }), false],
])('more may be lost with a pool unless its datasets were listed (%#)', async (listing, isIncomplete) => {
  const row = await rowOf('B', withPools(zfsPool('tank', [member('B')])), { 'disks.report': null }, listing)
  expect(row?.loss.isIncomplete).toBe(isIncomplete)
})
