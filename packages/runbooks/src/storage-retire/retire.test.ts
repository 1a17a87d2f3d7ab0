import { expect, test } from 'vitest'
import { volume } from '../space/testing/situations.ts'
import { disk, snapshot, stopped } from '../testing/samples.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { testCalls, testSteps, testWarnings } from '../testing/step-tables.ts'
import { planIn, testChecks, testGuard } from '../testing/tables.ts'
import { testWrite } from '../testing/writes.ts'
import { withDatasets } from '../testing/zfs.ts'

const id = 'storage-retire'
const retiring: Situation = { input: { storage: 'fast', target: 'nas' }, 'storage.guestsOn': ['web (101)'] }
const container = combine(retiring, { guest: { kind: 'lxc' } })
const withSnapshot = { 'guest.snapshots': [snapshot('old')] }
const job = { nightly: { all: '1', storage: 'nas' } }
const share = combine(retiring, {
  input: { storage: 'nas', target: undefined, backupStorage: 'local' },
  jobs: job,
  local: { content: ['backup'] },
})
const replicated: Situation = { 'guest.replication': [{ id: '101-0', target: 'beech', syncedAt: 1 }] }

testChecks(id, retiring, [
  ['no target is chosen', { input: { target: undefined } }, 'storage-retire.needs-target'],
  ['the target takes no disks', { nas: { content: ['backup'] } }, 'storage-retire.unfit-target'],
  ['the target has failed', { nas: { active: false } }, 'storage-retire.unfit-target'],
  ['a guest is locked', { guest: { lock: 'backup' } }, 'storage-retire.guest'],
  ['a guest’s node is offline', { alder: { online: false } }, 'storage-retire.guest'],
  ['a guest has a snapshot there', withSnapshot, 'storage-retire.snapshots'],
  ['the user lets it be deleted', { ...withSnapshot, input: { deleteSnapshots: true } }, null],
  ['a guest has its hook script there', { config: { hookscript: 'fast:snippets/hook.sh' } }, 'storage-retire.setting'],
  ['a disk there is pending', { pending: { scsi1: 'fast:vm-101-disk-1' } }, 'storage-retire.setting'],
  [
    'a container has an unused disk there',
    combine(container, { config: { unused0: 'fast:vm-101-disk-1' } }),
    'storage-retire.unused',
  ],
  ['a guest is replicated', replicated, 'storage-retire.replicated'],
  [
    'Steward runs in a container that would be shut down',
    combine(container, { self: { vmid: 101, node: 'alder' } }),
    'check.self-by-hand',
  ],
  ['Steward runs in a VM that keeps running', { self: { vmid: 101, node: 'alder' } }, null],
  ['it is local', { input: { storage: 'local' } }, 'storage-remove.local'],
])
testChecks(id, share, [
  ['its job has nowhere to go', { input: { backupStorage: undefined } }, 'storage-retire.needs-backup-storage'],
  ['that storage takes no backups', { input: { backupStorage: 'fast' } }, 'storage-retire.unfit-backup-storage'],
  [
    'a job uses it for fleecing',
    { jobs: { other: { all: '1', storage: 'local', fleecing: 'enabled=1,storage=nas' } } },
    'storage-retire.job',
  ],
])

testSteps(id, retiring, [
  ['a VM runs', {}, 'move-101-scsi0 remove'],
  ['a container runs', container, 'shutdown-101 move-101-rootfs start-101 remove'],
  ['it is stopped', combine(container, { guest: stopped }), 'move-101-rootfs remove'],
  [
    'a VM has its TPM there',
    { config: { tpmstate0: 'fast:vm-101-disk-1' } },
    'shutdown-101 move-101-scsi0 move-101-tpmstate0 start-101 remove',
  ],
  [
    'snapshots have to go',
    { ...withSnapshot, input: { deleteSnapshots: true } },
    'snapshot-101-old move-101-scsi0 remove',
  ],
  [
    'a template has a linked clone',
    { guest: { ...stopped, template: true }, other: {} },
    'move-102-scsi0 move-101-scsi0 remove',
  ],
  ['the disks were moved by an earlier run', { config: { scsi0: 'nas:101/vm-101-disk-0.qcow2' } }, 'remove'],
])
testCalls(id, share, [
  [
    'a job writes there, and a VM has an image from it',
    { config: { ide2: 'nas:iso/a.iso,media=cdrom' } },
    [
      'PUT /cluster/backup/nightly storage=local',
      'POST /nodes/alder/qemu/101/config ide2=none,media=cdrom',
      'DELETE /storage/nas',
    ],
  ],
])
testWarnings(id, retiring, [
  ['a container has to restart', container, 'storage-retire.restarts'],
  ['another tool has snapshots of a disk', withDatasets({ snapshots: ['daily'] }), 'safety.zfs-destroys'],
  ['its files cannot be listed', { fast: { active: false } }, 'storage-retire.files-unread'],
])
testWarnings(id, share, [
  [
    'a container mounts a directory of it',
    { guest: { kind: 'lxc' }, config: { mp0: '/mnt/pve/nas/tv,mp=/tv' } },
    'storage-retire.mounted',
  ],
])

const moved = { config: { scsi0: 'nas:101/vm-101-disk-0.qcow2' } }
testWrite(id, 'move-101-scsi0', retiring, {
  sends: 'POST /nodes/alder/qemu/101/move_disk disk=scsi0 storage=nas format=qcow2 delete=1',
  done: moved,
})

test('the plan says what stays, and needs the storage’s name', async () => {
  const files = [volume(disk, 32), volume('fast:vm-900-disk-0', 1), volume('fast:iso/a.iso', 1)]
  const { plan } = await planIn(id, { ...retiring, beech: null, cedar: null, 'space.volumes': files })
  expect(plan.confirm).toBe('fast')
  expect(plan.checks.map(({ says }) => says)).toEqual(
    expect.arrayContaining(
      ['files-stay', 'disks-stay'].map((key) => ({
        key: `storage-retire.${key}`,
        params: { storage: 'fast', count: 1 },
      })),
    ),
  )
})

testGuard(id, 'move-101-scsi0', retiring, [
  ['another disk has taken its place', { config: { scsi0: 'fast:vm-101-disk-7' } }, 'config.changed'],
])
testGuard(id, 'remove', { ...retiring, atStep: moved }, [
  ['a new job writes there', { jobs: { late: { all: '1', storage: 'fast' } } }, 'storage-retire.still-used'],
  [
    'a guest has its hook script there',
    { config: { hookscript: 'fast:snippets/hook.sh' } },
    'storage-retire.still-used',
  ],
  [
    'it is another storage',
    { storageConfigs: [{ id: 'fast', settings: { type: 'nfs' }, key: null }] },
    'storage-remove.changed',
  ],
])
