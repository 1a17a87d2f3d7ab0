import { describe, expect, test, vi } from 'vitest'
import { guest } from '../guest/testing/guest.ts'
import type { ProblemNow } from '../pve-reader.ts'
import { rawAct } from '../testing/raw-act.ts'
import { archive, backup, disk, gib, managed, now, printed, snapshot, vmConfig } from '../testing/samples.ts'
import { readerFor, type Situation } from '../testing/situation.ts'
import { withDatasets } from '../testing/zfs.ts'
import { checkEffects } from './check.ts'
import { takesSpace, type Effect } from '../effect.ts'
import { ownGuestChecks } from './own-guest.ts'

/** Each row has all warnings and blocks that the effect gets. Blocks are marked with `!`. */
function testFindings(effect: Effect, rows: [condition: string, Situation, ...findings: string[]][]) {
  describe(effect.kind, () => {
    for (const [condition, situation, ...findings] of rows)
      test(`finds ${findings.join(', ') || 'nothing'} if ${condition}`, async () => {
        const { checks } = await checkEffects([effect], readerFor(situation))
        const found = checks.filter(({ level }) => level !== 'ok')
        expect(found.map(({ level, says }) => `${level === 'block' ? '!' : ''}${says.key}`)).toEqual(findings)
      })
  })
}

const node = 'alder'
const place = { node, storage: 'fast' }
const self = { vmid: 101, node }
const problem = (rule: string, changes: Partial<ProblemNow> = {}): ProblemNow => ({
  id: 'p1',
  rule,
  repairedBy: [],
  subject: { kind: 'node', id: node },
  params: {},
  blocks: true,
  isListed: true,
  isVisible: true,
  ...changes,
})
const open = (rule: string, changes = {}): Situation => ({
  'safety.problems': { open: [problem(rule, changes)], unchecked: [] },
})

const removal: Effect = { kind: 'deletes-disks', guest, by: 'removal' }
testFindings(removal, [
  ['the backup is eight days old', { files: [backup(12)] }],
  ['it is older', { files: [backup(12)], elapsedSec: 1 }, 'check.backup-old'],
  ['there is none', { files: [] }, 'check.no-backup'],
  ['it is damaged', { files: [backup(19, { fault: 'damaged' })] }, 'check.backup-damaged'],
  ['it leaves out a disk', { config: { scsi0: `${disk},backup=0` } }, 'backup.left-out'],
  ['the shared disk is another guest’s', { config: { scsi0: 'fast:vm-102-disk-0' }, 'storage.usersOf': [101, 102] }],
  ['a rule lacks its inputs', { 'safety.problems': { open: [], unchecked: ['storage-filling'] } }, 'safety.unchecked'],
])

const restore = { kind: 'relies-on-backup', node, volid: archive } as const
const damaged: Situation = { files: [backup(18), backup(19, { fault: 'damaged' })] }
testFindings(restore, [['it is damaged', damaged, 'safety.damaged']])
testFindings({ ...restore, replaces: 101 }, [['it is the only damaged one', damaged, '!safety.damaged-replaces']])

test('the alternative to restoring a damaged backup over a guest leaves the guest alone', async () => {
  const { checks } = await checkEffects([{ ...restore, replaces: 101 }], readerFor(damaged))
  expect(checks).toMatchObject([{ instead: { input: { over: false } } }])
})

const nodeStop: Effect = { kind: 'stops-node', node }
const lastVote: Situation = { cedar: { online: false } }
const ceph = (degraded: number): Situation => ({
  'safety.ceph': { osds: [0], monitors: [], hosts: [], degraded, noout: false },
  'safety.cephMayStop': { reason: null },
  'GET /nodes/{node}/ceph/status': { health: { status: 'HEALTH_OK' }, mgrmap: { available: 1 } },
})
const poolBy = (failureDomain: string, osds = [0, 1]): Situation => ({
  'safety.ceph': { osds, monitors: [], hosts: [], degraded: 0, noout: false },
  'safety.cephMayStop': { reason: null },
  'GET /nodes/{node}/ceph/crush': {
    osds: [],
    rules: [
      { name: 'used', failureDomain },
      { name: 'unused', failureDomain: 'osd' },
    ],
  },
  'GET /nodes/{node}/ceph/pool': [{ pool_name: 'vm', crush_rule_name: 'used' }],
})
testFindings(nodeStop, [
  ['all is well', ceph(0)],
  ['quorum would be lost', lastVote, 'node-power.quorum-goes'],
  [
    'only the node itself is watched',
    { ...lastVote, 'safety.ha': { resources: [], watched: [node] } },
    'node-power.quorum-goes',
  ],
  ['the votes are unknown', { 'safety.votes': null }, 'check.quorum-unknown'],
  ['HA is unknown', { ...lastVote, 'safety.ha': null }, 'node-power.quorum-goes', '!safety.ha-unknown'],
  [
    'Ceph is unknown and has a problem',
    { 'safety.ceph': null, ...open('ceph-unhealthy') },
    'safety.ceph-unknown',
    '!safety.problem',
  ],
  ['Ceph has recovered from its problem', { ...ceph(0), ...open('ceph-unhealthy') }],
  ['Ceph gives no verdict', { ...ceph(0), 'safety.cephMayStop': null }, 'safety.ceph-unknown'],
  ['Ceph is degraded', ceph(1), 'safety.ceph-degraded'],
  ['a pool keeps its copies on different hosts', poolBy('host')],
  ['a pool may keep two copies on the node', poolBy('osd'), 'ceph.copies-on-one-node'],
  ['the node has only one OSD of such a pool', poolBy('osd', [0])],
  ['Steward runs there', { self }, 'node-power.self'],
])

test('an overridden block stays as a marked warning, with its impact', async () => {
  const pve = readerFor({ ...lastVote, 'safety.ha': { resources: [], watched: ['beech'] } })
  expect(await checkEffects([nodeStop], pve, { overrides: ['ha-reset:alder'] })).toMatchObject({
    checks: [{ id: 'quorum' }, { id: 'ha-reset', level: 'warning', overridden: true }],
    // No guest runs on the node that would be reset.
    impacts: [{ downtime: 'restart', data: 'none' }],
  })
})

const rollback: Effect = { kind: 'rolls-back-snapshot', guest, name: 'before' }
const saved: Situation = { 'guest.snapshotConfig': vmConfig }
testFindings(rollback, [
  ['only the notes differ', { ...saved, config: { description: 'new' } }],
  ['a setting differs', { ...saved, config: { cores: '4' } }, 'savepoint.settings-return'],
  ['a setting is pending', { pending: { cores: '4' } }, 'savepoint.settings-return'],
  [
    'a disk is newer',
    { ...saved, config: { scsi1: 'fast:vm-101-disk-1' } },
    'savepoint.settings-return',
    'put-back.detached',
  ],
  ['there is no backup', { files: [] }, 'check.no-backup'],
  [
    'another guest uses its TPM state',
    { config: { tpmstate0: 'fast:vm-101-disk-1' }, 'storage.usersOf': (volid) => (volid === disk ? [] : [102]) },
    '!safety.rollback-others',
  ],
  [
    'another tool has a newer snapshot of a linked clone',
    {
      config: { scsi0: 'fast:base-900-disk-0/vm-101-disk-0' },
      ...withDatasets({ snapshots: ['before', 'hourly'] }),
    },
    '!safety.zfs-newer',
  ],
  ['ZFS cannot be asked', { fast: { kind: 'zfspool' } }, 'safety.zfs-unlisted'],
  ['ZFS has no newer snapshot', { fast: { kind: 'zfspool' }, 'node.runCommand': printed('tank/vm-101-disk-0@before') }],
  [
    'ZFS over iSCSI has a newer one',
    {
      fast: { kind: 'zfs' },
      'guest.snapshots': [snapshot('before'), snapshot('after', { parent: 'before', takenAt: now })],
    },
    '!snapshot.not-newest',
    'safety.zfs-unlisted',
  ],
])

testFindings({ ...rollback, deletedFirst: ['after'] }, [
  ['snapshots would be deleted before ZFS may refuse', { fast: { kind: 'zfspool' } }, 'safety.zfs-other-tools'],
])

const inFile: Situation = { config: { scsi0: 'nas:101/vm-101-disk-0.qcow2,size=8G' } }
const reserved = (used: number): Situation => ({
  'safety.storageTraits': new Map([['fast', { kind: 'zfspool', sparse: false, chained: false, pool: 'tank' }]]),
  'storage.volume': { used } as never,
})
testFindings({ kind: 'deletes-snapshot', guest }, [['the disk is a qcow2 file', inFile, 'safety.qcow2-pauses']])
testFindings({ kind: 'takes-snapshot', guest }, [
  ['the disk is thin', {}],
  ['the disk is a qcow2 file', inFile, 'safety.qcow2-pauses'],
  ['FUSE is on', { config: { features: 'fuse=1' } }, 'safety.fuse'],
  ['ZFS reserves all that is free', reserved(500 * gib), 'safety.reserved'],
  ['ZFS reserves more', reserved(501 * gib), '!safety.reserved-too-much'],
])

const start = { kind: 'starts-guest', node, guest, config: 'present' } as const
const tooLarge = { cores: '9' }
test.each<[string, string, Effect, Situation]>([
  ['its next configuration', 'block', start, { 'guest.atNextStart': tooLarge }],
  ['its snapshot', 'block', { ...start, config: { snapshot: 'before' } }, { 'guest.snapshotConfig': tooLarge }],
  ['the given configuration', 'block', { ...start, config: { values: tooLarge } }, {}],
  ['an optional start', 'warning', { ...start, optional: true }, { config: tooLarge }],
])('too many CPUs in %s are a %s', async (_, level, effect, situation) => {
  expect((await checkEffects([effect], readerFor(situation))).checks).toMatchObject([{ level }])
})

testFindings(takesSpace(place, 'copy', gib), [
  [
    'a full pool has just been freed',
    { fast: { filled: 0.99 }, 'safety.usage': new Map([['fast', { free: gib, filled: 0.5 }]]) },
  ],
  [
    'usage is unknown and was critical',
    { fast: { free: null, filled: null }, ...open('thin-pool-data-filling') },
    'clone.room-unknown',
    '!safety.problem',
  ],
  ['metadata is unknown and was critical', open('thin-pool-metadata-filling'), '!safety.problem'],
  ['the pool has recovered from its problem', open('thin-pool-data-filling')],
  ['metadata runs low', { 'safety.thinMetadata': new Map([['fast', 0.9]]) }, 'safety.metadata-low'],
])

testFindings(takesSpace(place, 'reserved-snapshot', gib), [
  ['free space is unknown', { fast: { free: null } }, 'savepoint.room-unknown'],
])
testFindings(takesSpace(place, 'backup', null), [
  ['a first backup has little space', { fast: { free: gib } }, 'backup.full'],
])
for (const [use, warning] of [
  ['template', 'template.tight'],
  ['growth', 'disk.tight'],
  ['copy', 'clone.room-tight'],
  ['linked-copy', 'clone.room-tight'],
  ['backup', 'backup.tight'],
  ['memory', 'power.state-tight'],
] as const)
  testFindings(takesSpace(place, use, gib), [
    [`the ${use} just fits`, { fast: { free: gib } }],
    [`the ${use} does not fit`, { fast: { free: gib - 1 } }, warning],
  ])

test.each<[Effect, number | null, string[]]>([
  [removal, 101, ['fast']],
  [rollback, 101, ['fast']],
  [start, 101, ['fast']],
  [{ kind: 'deletes-snapshot', guest }, 101, ['fast']],
  [restore, null, ['nas']],
  [takesSpace(place, 'disk', gib), null, ['fast']],
  [nodeStop, null, []],
])('$kind asks for the problems of its node, guest and storages', async (effect, vmid, storages) => {
  const problems = vi.fn(() => ({ open: [], unchecked: [] }))
  await checkEffects([effect], readerFor({ 'safety.problems': problems }))
  expect(problems).toHaveBeenCalledWith({ kind: effect.kind, node, vmid, storages }, expect.anything())
})

test('a problem that blocks one effect still blocks if it only warns about the next', async () => {
  const pve = readerFor({
    'safety.problems': ({ kind }) => ({
      open: [problem('zfs-pool-degraded', { blocks: kind === 'stops-node' })],
      unchecked: [],
    }),
  })
  expect((await checkEffects([nodeStop, start], pve)).checks.at(-1)).toMatchObject({ id: 'problem-p1', level: 'block' })
})

test.each([
  [true, 'p1'],
  [false, undefined],
])('a check links to its problem only if that is visible (%s)', async (isVisible, id) => {
  const { checks } = await checkEffects([nodeStop], readerFor({ ...lastVote, ...open('votes-fragile', { isVisible }) }))
  expect(checks.map((check) => check.problem?.id)).toEqual([id])
})

const stop = { kind: 'stops-guest', node, guest } as const

test('a block of one of several guests is kept, under its VMID', async () => {
  const { checks } = await checkEffects(
    [removal, { ...stop, guest: { ...guest, vmid: 102, ...managed('error') } }],
    readerFor({}),
  )
  expect(checks).toMatchObject([{ id: expect.stringMatching(/^102\//), level: 'block' }])
})

test.each<[string, string[], Effect[]]>([
  ['is stopped', ['check.self-off'], [stop]],
  ['is rebooted', ['check.self'], [{ ...stop, after: 'restarts' }]],
  ['is rolled back', ['check.self-off', 'check.self-rollback'], [rollback]],
  ['is rolled back and started', ['check.self-rollback'], [rollback, start]],
  ['is stopped and another started', ['check.self-off'], [stop, { ...start, guest: { ...guest, vmid: 102 } }]],
  ['is not the one that stops', [], [{ ...stop, guest: { ...guest, vmid: 102 } }]],
])('if Steward’s own guest %s, the plan warns with %j', async (_, keys, effects) => {
  const steps = [{ act: rawAct('POST', ['/'], {}), effects }]
  const checks = await ownGuestChecks({ steps, effects: [], hasSiblings: false }, readerFor({ self }))
  expect(checks.map(({ says }) => says.key)).toEqual(keys)
})

test('Steward’s own guest is also found on a node that is about to join', async () => {
  const steps = [{ act: rawAct('POST', ['/'], { at: { cluster: 'joining' } }), effects: [stop] }]
  const pve = readerFor({ at: async () => readerFor({ self }) })
  expect(await ownGuestChecks({ steps, effects: [], hasSiblings: true }, pve)).toMatchObject([{ level: 'block' }])
})

test.each<Effect>([
  removal,
  { kind: 'deletes-disks', guest: null, by: 'unused', orphan: { node, volid: 'fast:vm-300-disk-0' } },
  rollback,
])('$kind says that it could not check the other guests', async (effect) => {
  const checkWith = async (unread: number[]) =>
    (await checkEffects([effect], readerFor({ 'storage.unreadGuests': unread }))).checks.find(
      ({ says }) => says.key === 'delete.guests-unread',
    )
  expect(await checkWith([102])).toMatchObject({ level: 'warning', unchecked: true })
  expect(await checkWith([])).toBeUndefined()
})
