import { expect, test } from 'vitest'
import { now, printed, snapshot, stopped } from '../testing/samples.ts'
import { testChildRuns } from '../testing/step-tables.ts'
import { savePointDescription, savePointNameAt } from '../shared/save-point-name.ts'
import { testChecks } from '../testing/tables.ts'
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
        fast: { kind: 'zfspool' },
        'guest.snapshots': [first, second],
        'node.runCommand': printed(`a@${first.name}\na@${second.name}`),
      },
      [`guest-snapshot-delete vmid=101 name=${second.name}`, `${rollback} start=true after 101/${second.name}`],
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
  expect(describeFailedReturn({ runbook: 'save-point-return' }, children)?.params).toEqual(params)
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
