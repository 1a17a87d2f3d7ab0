import type { ReplicationJobNow } from '../pve-reader.ts'
import { noGuest, noQuorum } from '../testing/rows.ts'
import { disk, now } from '../testing/samples.ts'
import type { Situation } from '../testing/situation.ts'
import { testChecks, testGuard, type Row } from '../testing/tables.ts'

const job = (changes: Partial<ReplicationJobNow> = {}): Situation => ({
  'storage.replicationJobs': [{ id: '101-0', vmid: 101, target: 'beech', isRemoving: false, settings: {}, ...changes }],
})

const sourceOffline: Row = ['the guest’s node is offline', { alder: { online: false } }, 'replication.offline']
const create: Situation = {
  input: { vmid: 101, target: 'beech' },
  fast: { kind: 'zfspool' },
  'storage.replicationJobs': [],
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

const existing: Situation = { input: { id: '101-0' }, ...job(), 'storage.replicationStatus': null }
const jobRows: Row[] = [
  noQuorum,
  ['only another job exists', job({ id: '101-1' }), 'replication.missing'],
  ['the job is being removed', job({ isRemoving: true }), 'replication.removing'],
]
const running = { syncedAt: 0, triedAt: now, isRunning: true, error: null }

testChecks('replication-run', existing, [
  ...jobRows,
  noGuest,
  sourceOffline,
  ['the target is offline', { beech: { online: false } }, 'replication.offline'],
  ['the job is paused', job({ settings: { disable: '1' } }), 'replication.paused'],
  ['a transfer is running', { 'storage.replicationStatus': running }, 'replication.running'],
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
