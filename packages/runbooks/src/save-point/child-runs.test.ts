import { expect, test } from 'vitest'
import { now, snapshot, stopped } from '../testing/samples.ts'
import { testChildRuns } from '../testing/step-tables.ts'
import { savePointDescription, savePointNameAt } from '../shared/save-point-name.ts'
import { planIn, testChecks } from '../testing/tables.ts'
import { withDatasets } from '../testing/zfs.ts'
import { describeFailedReturn } from './failed-return.ts'

const point = (ageSec: number, parent: string | null) =>
  snapshot(savePointNameAt(now - ageSec), {
    takenAt: now - ageSec,
    parent,
    description: savePointDescription({ label: 'before', until: now }),
  })
const first = point(3600, null)
const second = point(1800, first.name)
const third = point(60, second.name)
const scheduled = snapshot('auto-ab12-20261219', {
  takenAt: now - 600,
  parent: first.name,
  description: 'Steward schedule ab12. Edit this text to keep the snapshot.\n',
})
const own = { ...scheduled, name: 'mine', description: '' }
const behind = { ...withDatasets({ snapshots: [first.name, 'hourly', 'mine'] }), 'guest.snapshots': [first, own] }
const rollback = `guest-rollback vmid=101 name=${first.name}`

testChildRuns(
  'save-point-return',
  {
    input: { name: first.name, vmids: [101] },
    'guest.snapshots': [first],
    'cluster.savedWith': { networks: {}, running: [] },
  },
  [
    ['the guest runs', {}, [`${rollback} start=true`]],
    ['it was and is stopped', { guest: stopped }, [`${rollback} start=false`]],
    [
      'it was running',
      { guest: stopped, 'cluster.savedWith': { networks: {}, running: [101] } },
      [`${rollback} start=true`],
    ],
    [
      'Steward runs in a second guest',
      { input: { vmids: [101, 102] }, other: {}, self: { vmid: 102, node: 'alder' } },
      [`${rollback} start=true`],
    ],
    [
      'SSH access rules out snapshots of other tools',
      {
        ...withDatasets({ snapshots: [first.name, second.name] }),
        'guest.snapshots': [first, second],
      },
      [`guest-snapshot-delete vmid=101 name=${second.name}`, `${rollback} start=true after 101/${second.name}`],
    ],
    [
      'a schedule has taken a snapshot since',
      { ...withDatasets({ snapshots: [first.name, scheduled.name] }), 'guest.snapshots': [first, scheduled] },
      [`guest-snapshot-delete vmid=101 name=${scheduled.name}`, `${rollback} start=true after 101/${scheduled.name}`],
    ],
    [
      'the user asks to delete newer snapshots',
      { ...behind, input: { deleteNewer: true } },
      [
        `guest-zfs-snapshots-delete vmid=101 newerThan=${first.name} names=hourly`,
        'guest-snapshot-delete vmid=101 name=mine after 101/other tools',
        `${rollback} start=true after 101/mine`,
      ],
    ],
    [
      'ZFS has older and newer save points',
      { fast: { kind: 'zfspool' }, 'guest.snapshots': [point(7200, null), first, second, third] },
      [
        `guest-snapshot-delete vmid=101 name=${third.name} forRollbackTo=${first.name}`,
        `guest-snapshot-delete vmid=101 name=${second.name} after 101/${third.name}`,
        `${rollback} start=true after 101/${second.name}`,
      ],
    ],
  ],
)

testChecks(
  'save-point-return',
  {
    input: { name: first.name, vmids: [101] },
    'guest.snapshots': [first, second],
    'cluster.savedWith': { networks: {}, running: [] },
  },
  [['a later one must go, and the ZFS pool is on another host', { fast: { kind: 'zfs' } }, 'safety.zfs-uncheckable']],
)

test.each([
  ['succeeded', 'failed', { names: 'web', labels: 'before' }],
  ['succeeded', 'succeeded', undefined],
  ['failed', 'cancelled', undefined],
] as const)('a return whose removal has %s and whose rollback has %s names %j', (removal, state, params) => {
  const facts = { guest: { name: 'web' }, snapshots: [first, second] }
  const children = [
    { runbook: 'guest-snapshot-delete', state: removal, input: { vmid: 101, name: second.name }, facts },
    { runbook: 'guest-rollback', state, input: { vmid: 101, name: first.name }, facts },
  ] as const
  expect(describeFailedReturn(children)?.params).toEqual(params)
})

testChecks(
  'guest-snapshot-delete',
  {
    input: { vmid: 101, name: second.name, forRollbackTo: first.name },
    fast: { kind: 'zfspool' },
    'guest.snapshots': [first, second],
  },
  [['the datasets to check are unknown', { 'safety.storageTraits': new Map() }, 'snapshot.no-datasets']],
)

const back = { input: { name: first.name, vmids: [101] }, 'cluster.savedWith': { networks: {}, running: [] } }

test('snapshots of users and other tools block a return, which offers to delete them, and then names them', async () => {
  const { plan } = await planIn('save-point-return', { ...back, ...behind })
  expect(plan.checks[0]).toMatchObject({
    level: 'block',
    says: { key: 'savepoint.newer-stay' },
    waysOut: [{ input: { deleteNewer: true } }],
  })
  const asked = await planIn('save-point-return', { ...back, ...behind, input: { ...back.input, deleteNewer: true } })
  expect(asked.plan.checks.map(({ says }) => says.params)).toContainEqual({ snapshots: 'mine' })
})

test('later save points are named by their labels', async () => {
  const { plan } = await planIn('save-point-return', {
    ...back,
    fast: { kind: 'zfspool' },
    'guest.snapshots': [first, second],
  })
  expect(plan.checks.map(({ says }) => says.params)).toContainEqual({ snapshots: 'before' })
})

testChecks('save-point-return', { ...back, ...behind, input: { ...back.input, deleteNewer: true } }, [
  [
    'another tool’s snapshot has a hold',
    withDatasets({ snapshots: [first.name, 'hourly!', 'mine'] }),
    'safety.zfs-held',
  ],
  ['one of PVE’s has', withDatasets({ snapshots: [first.name, 'hourly', 'mine!'] }), 'safety.zfs-held'],
])

testChecks('save-point-return', { ...back, 'guest.snapshots': [first] }, [
  ['a user has taken a snapshot since', behind, 'savepoint.newer-stay'],
])
