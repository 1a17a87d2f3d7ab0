import {
  diskRows,
  linkOf,
  member,
  mirrorOf,
  reportOf,
  usualNode,
  zfsParts,
  zfsPool,
} from '@steward/verdicts/disks/testing'
import { expect, test } from 'vitest'
import { ReadRefused } from '../reader/errors.ts'
import { listed } from '../space/testing/situations.ts'
import { backup } from '../testing/samples.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { testConfirmation, testWarnings } from '../testing/step-tables.ts'
import { testChecks } from '../testing/tables.ts'
import { testWrite } from '../testing/writes.ts'
import { surveyDisks } from './survey.ts'
import { nodeWith, withGuest, withPools } from './testing/situations.ts'

const storages = [
  { storage: 'fast', type: 'zfspool', pool: 'tank/guests' },
  { storage: 'local', type: 'dir', path: '/tank/dump' },
]
const own = [...usualNode.disks, ...diskRows('d', zfsParts)]
const disksOfOthers = (others: () => unknown): Situation => ({
  'GET /nodes/{node}/disks/list': ({ node }) => (node === 'alder' ? own : others()),
})
const seen = { firstSeenAt: 100, lastSeenAt: 200, badSectors: [] }
const replaced = { ...seen, replaced: { pool: 'other', at: 150 } }
const histories = new Map<string, typeof seen & { pool?: string }>([
  ['B', { ...seen, pool: 'tank' }],
  ['C', { ...seen, pool: 'tank' }],
  ['D', replaced],
])
const lastSeenOnBeech = (lastSeenAt: number): Situation => ({
  beech: { online: false },
  'disks.health': (node) => ({
    disks: [],
    readAt: null,
    histories: node === 'beech' ? new Map([['B', { ...seen, lastSeenAt }]]) : histories,
  }),
})
const exported: Situation = {
  ...nodeWith({ pool: 'tank' }, { ...usualNode, pools: [], storages }),
  ...disksOfOthers(() => []),
  fast: { kind: 'zfspool' },
  'disks.health': { disks: [], readAt: null, histories },
  'storage.whyInactive': null,
}
const foreign = combine(exported, { 'storage.whyInactive': "The pool can be imported, use 'zpool import -f'" })
const imported = withPools(zfsPool('tank', mirrorOf(member('B'), member('C'))))
const overFibre = reportOf(own, { links: { 'by-path/pci-0000:03:00.0-fc-0x5001-lun-1': 'sdb' } })

testChecks('zfs-pool-import', foreign, [
  ['it is imported', imported, 'zfs-import.present'],
  ['it is a root pool', { input: { pool: 'rpool' } }, 'zfs-import.root'],
  ['a VM has its disks', withGuest({ scsi1: linkOf('B'), scsi2: linkOf('C') }), 'zfs-import.no-disks'],
  ['another node has one of its disks', disksOfOthers(() => diskRows('b', zfsParts)), 'zfs-import.shared'],
  ['a disk comes over Fibre Channel', { 'disks.report': overFibre }, 'zfs-import.shared'],
  ['a node that is offline had a disk at the same time', lastSeenOnBeech(150), 'zfs-import.shared'],
  ['a disk was moved here from such a node', lastSeenOnBeech(50), null],
  [
    'another node does not list its disks',
    disksOfOthers(() => {
      throw new ReadRefused('no')
    }),
    'zfs-import.unchecked',
  ],
])

testConfirmation('zfs-pool-import', exported, [
  ['nobody else has used the pool', {}, null],
  ['PVE says that another system has', foreign, 'tank'],
  ['the user says so', { input: { force: true } }, 'tank'],
])
testConfirmation('storage-add-existing', exported, [
  [
    'it imports a pool by force',
    {
      input: { type: 'zfspool', source: 'old', storage: 'old' },
      'disks.health': { disks: [], readAt: null, histories: new Map() },
      'GET /storage': [],
    },
    'old',
  ],
])

const devices = `-d ${linkOf('B', 1)} -d ${linkOf('C', 1)}`
testWrite('zfs-pool-import', 'import', exported, { sends: `alder: zpool import ${devices} tank`, done: imported })
testWrite('zfs-pool-import', 'import', foreign, { sends: `alder: zpool import -f ${devices} tank`, done: imported })
testWarnings('zfs-pool-import', exported, [
  ['backups went to the root disk meanwhile', { 'space.volumes': [listed(backup(19))] }, 'zfs-import.hides'],
])

test('the Disks tab remembers a missing pool, and why a disk left it', async () => {
  const { missingPools, disks } = await surveyDisks(readerFor(exported), 'alder')
  expect(missingPools).toEqual([{ name: 'tank', disks: ['B', 'C'], storages: ['fast', 'local'] }])
  expect(disks.slice(1).map(({ obstacle, health }) => [obstacle?.key, health.replaced?.pool])).toEqual([
    ['disks.of-missing-pool', undefined],
    ['disks.of-missing-pool', undefined],
    [undefined, 'other'],
  ])
})

const wasReplaced: Situation = { 'disks.health': { disks: [], readAt: null, histories } }
testWarnings('disk-use', nodeWith({ serial: 'D', storage: 'new' }), [
  ['the disk was replaced for errors', wasReplaced, 'disks.was-replaced'],
])
testWarnings('zfs-disk-replace', nodeWith({ pool: 'tank', old: 'B', serial: 'D' }), [
  ['the new disk was replaced for errors', wasReplaced, 'disks.was-replaced'],
  [
    'the other disk is the failing one',
    withPools(zfsPool('tank', mirrorOf(member('B'), member('C', { cksum: 24 })))),
    'zfs-replace.other-failing',
  ],
])
