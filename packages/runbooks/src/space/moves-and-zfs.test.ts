import { expect, test } from 'vitest'
import { disk, gib, snapshot, vmConfig } from '../testing/samples.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { planIn, plannedSteps } from '../testing/tables.ts'
import { withDatasets } from '../testing/zfs.ts'
import type { Proposal } from './proposal.ts'
import { reportSpace } from './survey.ts'
import { filled, holding, surveyOf, ticking, volume } from './testing/situations.ts'

const proposed = async (...situations: Situation[]) =>
  (await surveyOf('fast', ...situations))?.proposals.map(
    ({ id, gain }) => `${id.replace(/-\w+$/, '')} ${gain === null ? '?' : gain / gib}`,
  )

const full: Situation = {
  fast: { kind: 'dir', free: 3 * gib },
  local: { content: ['images', 'rootdir'], free: 900 * gib, filled: 0.1 },
  ...holding(volume(disk, 32, { used: 20 * gib }), volume('fast:iso/a.iso', 40)),
}
const zfs = (...datasets: Parameters<typeof withDatasets>): Situation =>
  combine(full, withDatasets(...datasets), {
    storageConfigs: [{ id: 'fast', settings: { type: 'zfspool', pool: 'tank' }, key: null }],
    ...holding(volume(disk, 32)),
  })

test('a move comes before a deletion that frees more, and needs no typed name', async () => {
  expect(await proposed(full)).toEqual(['move 20', 'iso 40'])
  const ticked = await ticking('fast', /^move/, full)
  expect((await plannedSteps('free-space', ticked)).map(({ id }) => id)).toEqual([
    'move-101-scsi0',
    'usage',
    'statistics',
  ])
  expect((await planIn('free-space', ticked)).plan).toMatchObject({ confirm: null, impact: { data: 'none' } })
})

test.each<[string, Situation]>([
  ['the storage has room', filled(50)],
  ['the target would fill up', { local: { free: 10 * gib, filled: 0.5 } }],
  ['the target lies in the same file system', { fast: { free: 900 * gib } }],
  ['only a share has room', { local: null }],
  ['the guest has snapshots', { config: { parent: 'old' } }],
  ['it is a linked clone', { config: { scsi0: 'fast:base-900-disk-0/vm-101-disk-0' } }],
  ['Steward runs in it', { self: { vmid: 101, node: 'alder' } }],
  ['another tool has snapshots of its disk', zfs({ own: gib, snapshots: ['daily'] })],
])('no move is proposed if %s', async (_, change) => {
  expect((await proposed(full, change))?.join()).not.toContain('move')
})

test.each([
  ['reserves its disks', {}, ['move ?']],
  ['is thin', { sparse: '1' }, []],
])('without SSH access, an empty disk on a pool that %s', async (_, settings, expected) => {
  const change = {
    fast: { kind: 'zfspool' },
    storageConfigs: [{ id: 'fast', settings: { type: 'zfspool', pool: 'tank', ...settings }, key: null }],
    'storage.volume': { used: 57_344, bytes: 32 * gib, format: 'raw', path: '/dev/zvol/tank/vm-101-disk-0' },
    ...holding(volume(disk, 32)),
  }
  expect(await proposed(full, change)).toEqual(expected)
})

const besideSanoid = combine(
  zfs({ own: gib, snapshots: [`autosnap_daily=${30 * gib}`, 'own=73728'] }, { name: 'tank', own: 20 * gib }),
  { config: { parent: 'own' }, 'guest.snapshots': [snapshot('own')], 'guest.snapshotConfig': vmConfig },
)

test('proposes another tool’s snapshots, and none of PVE’s that free nothing', async () => {
  expect(await proposed(besideSanoid)).toEqual(['zfs-snapshots 30'])
  const { plan } = await planIn('free-space', await ticking('fast', /^zfs/, besideSanoid))
  expect(plan.confirm).toBe('fast')
  expect(plan.checks.map(({ says }) => says.params?.['names'])).toContain('autosnap_daily')
})

const withOwn: Situation = {
  config: { parent: 'own' },
  'guest.snapshots': [snapshot('own')],
  'guest.snapshotConfig': vmConfig,
}
test.each<[string, string[], Situation, string[]]>([
  ['one snapshot holds alone', ['a', `b=${30 * gib}`, 'c'], {}, ['30: b']],
  ['several hold together', ['a', 'b'], {}, ['30: a,b']],
  ['one of PVE holds too', ['a', 'b', 'own'], withOwn, ['30: a,b own']],
  ['one with a hold may hold too', ['a', 'b', 'c!'], {}, []],
  ['several hold besides what one holds alone', [`a=${gib}`, 'b', 'c'], {}, ['30: a,b,c', '1: a']],
])('what is proposed for deleted files that %s', async (_, snapshots, change, expected) => {
  const survey = await surveyOf('fast', zfs({ snapshots, snapshotBytes: 30 * gib }), change)
  const deleted = ({ actions }: Proposal) =>
    actions.map((action) => ('names' in action ? action.names : 'name' in action && action.name)).join(' ')
  expect(survey?.proposals.map((proposal) => `${Number(proposal.gain) / gib}: ${deleted(proposal)}`)).toEqual(expected)
})

test('leaves snapshots with a hold, and the base of a replication', async () => {
  const survey = await surveyOf('fast', zfs({ snapshots: [`held!=${gib}`, `syncoid_1=${gib}`, `syncoid_2=${gib}`] }))
  expect(survey?.proposals.flatMap(({ actions }) => actions)).toMatchObject([{ names: ['syncoid_1'] }])
})

test('tells a disk from its snapshots, and lists the rest of the pool', async () => {
  const pve = readerFor(combine(filled(97), besideSanoid, { 'space.usedYesterday': null }))
  const report = await reportSpace(pve, { node: 'alder', storage: 'fast' }, async () => [])
  expect(
    report?.largest.map(({ title, detail, bytes }) => [title.params?.['names'], detail.key, Math.round(bytes / gib)]),
  ).toEqual([
    ['web', 'space.held-by-snapshots', 30],
    ['/tank', 'space.other-dataset', 20],
    ['web', 'space.names', 1],
  ])
})
