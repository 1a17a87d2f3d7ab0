import { expect, test } from 'vitest'
import { describeList } from '../resource/rows.ts'
import { noGuest, noQuorum } from '../testing/rows.ts'
import { disk, now } from '../testing/samples.ts'
import { readerFor, type Situation } from '../testing/situation.ts'
import { testCalls } from '../testing/step-tables.ts'
import { planIn, plannedStep, testChecks, testGuard, type Row } from '../testing/tables.ts'
import { replicationCreate } from './create.ts'
import { replicationResource } from './resource.ts'

const job = (changes = {}): Situation => ({
  'GET /cluster/replication': [{ id: '101-0', guest: 101, target: 'beech', ...changes }],
})

const sourceOffline: Row = ['the guest’s node is offline', { alder: { online: false } }, 'replication.offline']
const create: Situation = {
  input: { vmid: 101, target: 'beech' },
  fast: { kind: 'zfspool' },
}

testChecks('replication-create', create, [
  noGuest,
  noQuorum,
  sourceOffline,
  ['the target does not exist', { beech: null }, 'storage-config.nodes-unknown'],
  ['the guest is on the target', { input: { target: 'alder' } }, 'replication.same-node'],
  ['the job exists', job(), 'replication.exists'],
  ['a disk is not on ZFS', { fast: { kind: 'lvmthin' } }, 'replication.unsupported'],
  ['no disk would be copied', { config: { scsi0: `${disk},replicate=0` } }, 'replication.no-volumes'],
  [
    'the target lacks the pool',
    { 'storage.kind': (node) => (node === 'alder' ? 'zfspool' : null) },
    'replication.no-storage',
  ],
])

const existing: Situation = { input: { id: '101-0' }, ...job(), 'GET /nodes/{node}/replication': [] }
const jobRows: Row[] = [
  noQuorum,
  ['only another job exists', job({ id: '101-1' }), 'replication.missing'],
  ['the job is being removed', job({ remove_job: 'full' }), 'replication.removing'],
]

testChecks('replication-run', existing, [
  ...jobRows,
  noGuest,
  sourceOffline,
  ['the target is offline', { beech: { online: false } }, 'replication.offline'],
  ['the job is paused', job({ disable: 1 }), 'replication.paused'],
  ['a transfer is running', { 'GET /nodes/{node}/replication': [{ id: '101-1', pid: 7 }] }, 'replication.running'],
])

testChecks('replication-remove', existing, [
  ...jobRows,
  ['the replica may be the only copy', { alder: { online: false } }, 'replication.only-copy'],
  ['that copy is kept', { alder: { online: false }, input: { keep: true } }, null],
])

testGuard('replication-remove', 'remove', existing, [
  ['the job has another target', job({ target: 'alder' }), 'put-back.changed'],
  ['the guest’s node fails', { alder: { online: false } }, 'replication.only-copy'],
  ['another node fails', { cedar: { online: false } }, null],
])

testGuard('replication-remove', 'remove', { ...existing, input: { id: '101-0', keep: true } }, [
  ['the guest’s node fails, but the replica is kept', { alder: { online: false } }, null],
])

const removal = 'DELETE /cluster/replication/101-0'
testCalls('replication-remove', existing, [
  ['the job is a usual one', {}, [removal]],
  ['the target has left the cluster', { beech: null }, [`${removal} keep=1`]],
  ['the guest is gone', { guest: null }, [`${removal} force=1`]],
  [
    'a removal waits, and the replica is to stay',
    { ...job({ remove_job: 'full' }), input: { keep: true } },
    [`${removal} keep=1`],
  ],
])

test.each([{ beech: null }, { guest: null }])(
  'a removal that cannot delete the replica loses no data: %j',
  async (change) => {
    expect((await planIn('replication-remove', { ...existing, ...change })).plan.impact.data).toBe('settings')
  },
)

test('an edit takes the digest from the job itself, because the list has none', async () => {
  const situation = { ...job(), input: { id: '101-0', rate: 5 }, 'GET /cluster/replication/{id}': { digest: 'd7' } }
  expect(await (await plannedStep('replication-edit', 'write', situation)).digest?.(readerFor(situation))).toBe('d7')
})

test.each([
  ['has succeeded', {}, { last_sync: now }, 'ok', 'resource.verb-edit'],
  ['has failed', {}, { last_sync: now, fail_count: 1 }, 'critical', 'resource.verb-run'],
  ['is paused', { disable: 1 }, { fail_count: 1 }, 'off', 'resource.verb-resume'],
  ['waits for its removal', { remove_job: 'full' }, {}, 'busy', 'replication.verb-keep'],
  ['has no status', {}, { id: '102-0', last_sync: now }, 'unknown', 'resource.verb-edit'],
])('the row of a job that %s has its mark and its verb', async (_, settings, status, mark, verb) => {
  const pve = readerFor({ ...job(settings), 'GET /nodes/{node}/replication': [{ id: '101-0', ...status }] })
  const polled = { guests: [{ vmid: 101, node: 'alder' }], nodes: [{ name: 'alder', state: 'online' }], storages: [] }
  const [row] = (await describeList(replicationResource, { ...pve, ...polled } as never))?.rows ?? []
  expect([row?.state?.mark, row?.actions[0]?.title.key]).toEqual([mark, verb])
})

test('a new job locks its guest, although its ID is not in the input', () => {
  expect(replicationCreate.subject({ vmid: 101, target: 'beech' })).toEqual({ kind: 'guest', id: '101' })
})
