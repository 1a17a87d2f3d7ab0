import { testLocks } from '../testing/step-tables.ts'
import { expect, test } from 'vitest'
import { savePointDescription, savePointNameAt } from '../shared/save-point-name.ts'
import { guestRows, locked, noQuorum } from '../testing/rows.ts'
import { now, snapshot } from '../testing/samples.ts'
import type { Situation } from '../testing/situation.ts'
import { planIn, testChecks, type Row } from '../testing/tables.ts'

const name = savePointNameAt(now - 3600)

const own = snapshot(name, { description: savePointDescription({ label: 'before', until: now }) })

const existing: Situation = { input: { name, vmids: [101] }, 'guest.snapshots': [own] }
const existingRows: Row[] = [
  noQuorum,
  locked,
  [
    'the user has added to its description',
    { 'guest.snapshots': [{ ...own, description: `${own.description} keep` }] },
    'savepoint.foreign',
  ],
  ['no guest has the snapshot', { 'guest.snapshots': [] }, 'savepoint.none-there'],
  [
    'the user has edited its description',
    { 'guest.snapshots': [{ ...own, description: 'keep' }] },
    'savepoint.foreign',
  ],
]

const kept = { ...own, description: 'before (Steward save point, kept)' }
testChecks('save-point-remove', existing, [['it is kept', { 'guest.snapshots': [kept] }, 'savepoint.is-kept']])

testChecks(
  'save-point',
  {
    input: { label: 'before', vmids: [101] },
    'node.network': { interfaces: [], changes: null, address: null, guests: {} },
  },
  [
    ...guestRows,
    ['no guest can have a snapshot', { 'guest.canSnapshot': false }, 'savepoint.none-able'],
    ['the storage is 84 % full', { fast: { filled: 0.84 } }, null],
    ['the storage is 86 % full', { fast: { filled: 0.86 } }, 'savepoint.full'],
    ['a ZFS pool is 86 % full', { fast: { kind: 'zfspool', filled: 0.86 } }, 'savepoint.full'],
    ['thin metadata is 86 % full', { 'safety.thinMetadata': new Map([['fast', 0.86]]) }, 'savepoint.metadata-full'],
  ],
)

testChecks('save-point-remove', existing, existingRows)

const newerPoint = { ...own, name: savePointNameAt(now - 60), takenAt: now - 60, parent: name }
const byUser = snapshot('mine', { takenAt: now, parent: newerPoint.name })

testChecks(
  'save-point-return',
  { ...existing, fast: { kind: 'zfspool' }, 'cluster.savedWith': { networks: {}, running: [] } },
  [
    ...existingRows,
    ['Steward runs in the guest', { self: { vmid: 101, node: 'alder' } }, 'savepoint.self'],
    ['only a newer save point is in the way', { 'guest.snapshots': [own, newerPoint] }, null],
    ['the user’s own snapshot is in the way', { 'guest.snapshots': [own, newerPoint, byUser] }, 'snapshot.not-newest'],
  ],
)

test('a removal deletes only the save point’s snapshot, and only where it is unedited', async () => {
  const { book, input, plan } = await planIn('save-point-remove', {
    input: { name, vmids: [101, 102] },
    other: {},
    'guest.snapshots': ({ vmid }) => [newerPoint, byUser, vmid === 101 ? own : { ...own, description: 'keep' }],
  })
  expect(book.batch?.(input, plan.readings).runs).toEqual([
    { runbook: 'guest-snapshot-delete', input: { vmid: 101, name } },
  ])
})

test.each([
  ['lvmthin', []],
  ['zfspool', [newerPoint.name]],
])('a return on %s deletes the newer save points %j', async (kind, deleted) => {
  const { book, input, plan } = await planIn('save-point-return', {
    ...existing,
    fast: { kind },
    'guest.snapshots': [own, newerPoint],
    'cluster.savedWith': { networks: {}, running: [] },
  })
  expect(book.batch?.(input, plan.readings).runs).toMatchObject([
    ...deleted.map((newer) => ({ runbook: 'guest-snapshot-delete', input: { name: newer } })),
    { runbook: 'guest-rollback', input: { name } },
  ])
})

testLocks('save-point-remove', existing, [['one guest has it', {}, ['guest 101']]])
