import { clusterWith } from './node/cluster-shutdown/testing/situation.ts'
import type { RunbookId } from '@steward/contracts'
import { expect, test } from 'vitest'
import { backedUp, label, saved, update, working } from './guest-update/testing/situations.ts'
import { singleNode } from './rebuild/testing/situations.ts'
import { savePointDescription, savePointNameAt } from './shared/save-point-name.ts'
import {
  archive,
  backup,
  corosyncText,
  disk,
  file,
  nic,
  now,
  printed,
  snapshot,
  stopped,
  task,
} from './testing/samples.ts'
import type { Situation } from './testing/situation.ts'
import { planIn, plannedCalls } from './testing/tables.ts'
import { withDatasets } from './testing/zfs.ts'

const [vmid, node] = [101, 'alder']
const nodeOff: Situation = { alder: { online: false } }
const withSnapshot: Situation = { input: { vmid, name: 'before' }, 'guest.snapshots': [snapshot('before')] }
const replicated: Situation = {
  'GET /cluster/replication': [{ id: '101-0', guest: 101, target: 'beech' }],
  'GET /nodes/{node}/replication': [],
}
const restoring = task('qmrestore', { user: 'mia@pve' })
const savePoint = snapshot(savePointNameAt(now), { description: savePointDescription({ label: 'before', until: now }) })

/** `calls` is left out where there are none, or where the runbook's own tests have them. */
type Declared = { confirm: string | null; data: string; needs: string[]; effects: string[]; calls?: string[] }

const planOf = (id: RunbookId, situation: Situation) => ({
  declares(expected: Declared) {
    test(`${id} with ${JSON.stringify(situation.input)} declares its risks (data: ${expected.data})`, async () => {
      const { blocked, confirm, impact, needs, effects = [] } = (await planIn(id, situation)).plan
      expect(blocked).toBe(false)
      const declared = {
        confirm,
        data: impact.data,
        needs: needs.map(
          ({ path, privilege, or, orOn }) =>
            `${privilege}${or ? `|${or}` : ''} ${path}${orOn ? `|${String(orOn)}` : ''}`,
        ),
        effects: effects.map((effect) => `${effect.kind} ${effect.id}`),
        ...(expected.calls && { calls: await plannedCalls(id, situation) }),
      }
      expect(declared).toEqual(expected)
    })
  },
})

planOf('node-rebuild', singleNode).declares({
  confirm: node,
  data: 'none',
  needs: ['Sys.Modify /'],
  effects: ['relies-on-backup null', 'starts-guest 101', 'takes-space alder/fast'],
})

planOf('guest-delete', { input: { vmid }, guest: stopped }).declares({
  confirm: 'web',
  data: 'lost',
  needs: ['VM.Allocate /vms/101'],
  effects: ['deletes-disks 101'],
  calls: ['DELETE /nodes/alder/qemu/101 purge=1'],
})

planOf('guest-discard', { input: { vmid, by: 'beech' }, ...nodeOff }).declares({
  confirm: 'alder web',
  data: 'lost',
  needs: ['Sys.Modify /', 'VM.Allocate /vms/101'],
  effects: ['deletes-disks 101'],
  calls: ['PUT /nodes/beech/qemu/101/config delete=protection', 'DELETE /nodes/beech/qemu/101 purge=1'],
})

planOf('guest-restore', { input: { vmid, archive, from: node, over: true } }).declares({
  confirm: 'web',
  data: 'lost',
  needs: ['VM.Backup /vms/101', 'SDN.Use /sdn/zones/localnetwork/vmbr0', 'Datastore.AllocateSpace /storage/fast'],
  effects: [
    'stops-guest 101',
    `relies-on-backup ${archive}`,
    'deletes-disks 101',
    'starts-guest 101',
    'takes-space alder/fast',
  ],
  calls: [
    'POST /nodes/alder/qemu/101/status/shutdown',
    `POST /nodes/alder/qemu vmid=101 archive=${archive} force=1`,
    'POST /nodes/alder/qemu/101/status/start',
  ],
})

planOf('guest-restore', { input: { vmid, archive, from: node, over: false } }).declares({
  confirm: null,
  data: 'none',
  needs: [
    'VM.Allocate /vms/102',
    'Datastore.AllocateSpace /storage/nas',
    'VM.Backup /vms/101',
    'SDN.Use /sdn/zones/localnetwork/vmbr0',
    'Datastore.AllocateSpace /storage/fast',
  ],
  effects: [`relies-on-backup ${archive}`, 'takes-space alder/fast'],
  calls: [`POST /nodes/alder/qemu vmid=102 archive=${archive} unique=1`],
})

planOf('guest-rollback', withSnapshot).declares({
  confirm: 'web',
  data: 'lost',
  needs: ['VM.Snapshot.Rollback|VM.Snapshot /vms/101'],
  effects: ['rolls-back-snapshot 101'],
  calls: ['POST /nodes/alder/qemu/101/snapshot/before/rollback'],
})

planOf('guest-snapshot-delete', withSnapshot).declares({
  confirm: null,
  data: 'none',
  needs: ['VM.Snapshot /vms/101'],
  effects: ['deletes-snapshot 101'],
  calls: ['DELETE /nodes/alder/qemu/101/snapshot/before'],
})

planOf('guest-snapshot-rotate', { input: { vmid, series: 'abcd', label: '2', 'keep-last': 1 } }).declares({
  confirm: null,
  data: 'none',
  needs: ['VM.Snapshot /vms/101'],
  effects: ['takes-snapshot 101', 'takes-space alder/fast'],
})

planOf('guest-disk-delete', { input: { vmid, disk: 'unused0' }, config: { unused0: 'fast:vm-101-disk-1' } }).declares({
  confirm: 'web',
  data: 'lost',
  needs: ['VM.Config.Disk /vms/101', 'Datastore.AllocateSpace /storage/fast'],
  effects: ['deletes-disks 101'],
  calls: ['POST /nodes/alder/qemu/101/config delete=unused0 digest'],
})

planOf('guest-disk-detach', { input: { vmid, disk: 'scsi0' } }).declares({
  confirm: null,
  data: 'none',
  needs: ['VM.Config.Disk /vms/101'],
  effects: [],
  calls: ['POST /nodes/alder/qemu/101/config delete=scsi0 digest'],
})

planOf('guest-disk-move', {
  input: { vmid, disk: 'scsi0', storage: 'nas' },
  config: { scsi0: 'nas:101/vm-101-disk-0.raw,size=8G' },
}).declares({
  confirm: null,
  data: 'none',
  needs: ['VM.Config.Disk /vms/101', 'Datastore.AllocateSpace /storage/nas'],
  effects: ['moves-disks 101', 'takes-space alder/nas'],
  calls: ['POST /nodes/alder/qemu/101/move_disk disk=scsi0 storage=nas format=qcow2 delete=1 digest'],
})

planOf('guest-disk-move', { input: { vmid, disk: 'scsi0', storage: 'nas' } }).declares({
  confirm: null,
  data: 'none',
  needs: ['VM.Config.Disk /vms/101', 'Datastore.AllocateSpace /storage/nas'],
  effects: ['moves-disks 101', 'takes-space alder/nas'],
  calls: ['POST /nodes/alder/qemu/101/move_disk disk=scsi0 storage=nas format=qcow2 delete=1 digest'],
})

planOf('guest-discard-hibernation', {
  input: { vmid },
  guest: { ...stopped, lock: 'suspended' },
  config: { vmstate: 'fast:vm-101-state' },
}).declares({
  confirm: 'web',
  data: 'lost',
  needs: ['VM.Config.Disk /vms/101', 'VM.PowerMgmt /vms/101'],
  effects: [],
  calls: ['PUT /nodes/alder/qemu/101/config delete=vmstate digest'],
})

planOf('guest-power', { input: { vmid, action: 'stop' } }).declares({
  confirm: null,
  data: 'unsaved-work',
  needs: ['VM.PowerMgmt /vms/101'],
  effects: ['stops-guest 101'],
  calls: ['POST /nodes/alder/qemu/101/status/stop'],
})

planOf('guest-power', { input: { vmid, action: 'shutdown' } }).declares({
  confirm: null,
  data: 'none',
  needs: ['VM.PowerMgmt /vms/101'],
  effects: ['stops-guest 101'],
  calls: ['POST /nodes/alder/qemu/101/status/shutdown'],
})

planOf('guest-power', { input: { vmid, action: 'reset' } }).declares({
  confirm: null,
  data: 'unsaved-work',
  needs: ['VM.PowerMgmt /vms/101'],
  effects: ['stops-guest 101'],
  calls: ['POST /nodes/alder/qemu/101/status/reset'],
})

planOf('guest-end-task', { input: { vmid, upid: restoring.upid }, tasks: [restoring] }).declares({
  confirm: 'web',
  data: 'none',
  needs: ['Sys.Modify /nodes/alder'],
  effects: [],
  calls: [`DELETE /nodes/alder/tasks/${restoring.upid}`],
})

planOf('guest-backup', {
  input: { vmid, storage: 'nas' },
  'GET /nodes/{node}/vzdump/defaults': { 'prune-backups': 'keep-last=2' },
}).declares({
  confirm: null,
  data: 'none',
  needs: ['VM.Backup /vms/101', 'Datastore.AllocateSpace /storage/nas'],
  effects: ['takes-space alder/nas'],
  calls: ['POST /nodes/alder/vzdump vmid=101 storage=nas mode=snapshot compress=zstd remove=0'],
})

planOf('guest-backup', {
  input: { vmid, storage: 'nas', prune: true },
  'GET /nodes/{node}/vzdump/defaults': { 'prune-backups': 'keep-last=1' },
}).declares({
  confirm: 'web',
  data: 'old-backups',
  needs: ['VM.Backup /vms/101', 'Datastore.AllocateSpace /storage/nas'],
  effects: ['takes-space alder/nas'],
  calls: ['POST /nodes/alder/vzdump vmid=101 storage=nas mode=snapshot compress=zstd'],
})

planOf('guest-start-elsewhere', { input: { vmid, target: 'beech' }, files: [file(disk)], ...nodeOff }).declares({
  confirm: 'alder',
  data: 'if-alive',
  needs: ['Sys.Modify /', 'VM.PowerMgmt /vms/101'],
  effects: ['starts-guest 101'],
  calls: ['POST /nodes/beech/qemu/101/status/start'],
})

planOf('guest-update', update('user')).declares({
  confirm: null,
  data: 'if-rolled-back',
  needs: ['VM.PowerMgmt /vms/101', 'VM.GuestAgent.Unrestricted|VM.Monitor /vms/101', 'VM.Snapshot /vms/101'],
  effects: [
    'takes-snapshot 101',
    'stops-guest 101',
    'starts-guest 101',
    'rolls-back-snapshot 101',
    'deletes-snapshot 101',
    'takes-space alder/fast',
  ],
})

planOf('guest-update-clean-up', { input: { vmid, label }, ...backedUp }).declares({
  confirm: null,
  data: 'old-backups',
  needs: ['Datastore.AllocateSpace /storage/nas', 'VM.Backup /vms/101'],
  effects: [],
})

planOf('guest-update-clean-up', { input: { vmid, label }, ...working, 'guest.snapshots': [saved] }).declares({
  confirm: null,
  data: 'none',
  needs: ['VM.Snapshot /vms/101'],
  effects: ['deletes-snapshot 101'],
})

planOf('template-from-guest', { input: { vmid, way: 'itself' } }).declares({
  confirm: 'web',
  data: 'identity',
  needs: ['VM.Allocate /vms/101', 'VM.PowerMgmt /vms/101', 'VM.Config.Options /vms/101'],
  effects: ['starts-guest 101', 'stops-guest 101'],
})

planOf('backup-delete', { input: { node, volid: archive } }).declares({
  confirm: 'web',
  data: 'lost',
  needs: ['Datastore.AllocateSpace /storage/nas', 'VM.Backup /vms/101'],
  effects: [],
  calls: [`DELETE /nodes/alder/storage/nas/content/${archive}`],
})

planOf('backup-prune', {
  input: { node, storage: 'nas', 'keep-last': 1 },
  files: [backup(20), backup(19)],
  'backup.toPrune': [archive],
}).declares({
  confirm: 'nas',
  data: 'lost',
  needs: ['Datastore.AllocateSpace /storage/nas', 'VM.Backup /vms/101'],
  effects: [],
})

planOf('storage-file-delete', { input: { node, volid: disk }, files: [file(disk)], guest: null }).declares({
  confirm: null,
  data: 'lost',
  needs: ['Datastore.Allocate /storage/fast'],
  effects: ['deletes-disks null'],
  calls: ['DELETE /nodes/alder/storage/fast/content/fast:vm-101-disk-0'],
})

planOf('storage-remove', {
  input: { storage: 'vault' },
  storageConfigs: [{ id: 'vault', settings: { type: 'pbs' }, key: 'aa:bb' }],
}).declares({
  confirm: 'vault',
  data: 'lost',
  needs: ['Datastore.Allocate /storage', 'Datastore.Audit|Datastore.AllocateSpace /storage/vault'],
  effects: [],
  calls: ['DELETE /storage/vault'],
})

planOf('storage-retire', {
  input: { storage: 'fast', target: 'nas', deleteSnapshots: true },
  'guest.snapshots': [snapshot('old')],
}).declares({
  confirm: 'fast',
  data: 'lost',
  needs: [
    'Datastore.Allocate /storage',
    'VM.Audit /vms',
    'Sys.Audit /',
    'VM.Config.Disk /vms/101',
    'Datastore.AllocateSpace /storage/nas',
    'VM.Snapshot /vms/101',
  ],
  effects: ['deletes-snapshot 101', 'moves-disks 101', 'takes-space alder/nas'],
  calls: [
    'DELETE /nodes/alder/qemu/101/snapshot/old',
    'POST /nodes/alder/qemu/101/move_disk disk=scsi0 storage=nas format=qcow2 delete=1',
    'DELETE /storage/fast',
  ],
})

planOf('guest-zfs-snapshots-delete', {
  input: { vmid, newerThan: 'old', names: ['hourly'] },
  'guest.snapshots': [snapshot('old')],
  ...withDatasets({ snapshots: ['old', 'hourly'] }),
}).declares({ confirm: 'web', data: 'lost', needs: ['VM.Snapshot /vms/101'], effects: [], calls: [] })

planOf('replication-remove', { input: { id: '101-0' }, ...replicated }).declares({
  confirm: 'web',
  data: 'lost',
  needs: ['VM.Replicate /vms/101'],
  effects: [],
  calls: ['DELETE /cluster/replication/101-0'],
})

planOf('replication-remove', { input: { id: '101-0', keep: true }, ...replicated }).declares({
  confirm: null,
  data: 'settings',
  needs: ['VM.Replicate /vms/101'],
  effects: [],
  calls: ['DELETE /cluster/replication/101-0 keep=1'],
})

planOf('save-point-return', {
  input: { name: savePoint.name, vmids: [vmid] },
  'guest.snapshots': [savePoint],
  'cluster.savedWith': { networks: {}, running: [] },
}).declares({ confirm: 'before', data: 'lost', needs: [], effects: [] })

planOf('node-power', { input: { node, command: 'reboot' } }).declares({
  confirm: 'alder',
  data: 'unsaved-work',
  needs: ['Sys.PowerMgmt /nodes/alder'],
  effects: ['stops-node alder'],
  calls: ['POST /nodes/alder/status command=reboot'],
})

planOf('cluster-shutdown', { ...clusterWith([{ vmid: 101, node, isHa: true }]), cedar: null }).declares({
  confirm: 'home',
  data: 'unsaved-work',
  needs: [
    'Sys.Audit /',
    'VM.Audit /vms',
    'VM.PowerMgmt /vms',
    'Sys.PowerMgmt /nodes/alder',
    'Sys.PowerMgmt /nodes/beech',
    'Sys.Console /',
  ],
  effects: ['stops-node alder', 'stops-node beech'],
  calls: [
    'POST /cluster/ha/status/disarm-ha resource-mode=ignore',
    'POST /nodes/alder/stopall vms=101 timeout=180',
    'POST /nodes/alder/status command=shutdown',
    'POST /nodes/beech/status command=shutdown',
    'POST /nodes/alder/startall vms=101 force=1',
    'POST /cluster/ha/status/arm-ha',
  ],
})

planOf('node-update', {
  input: { node },
  guest: stopped,
  'node.updates': [{ name: 'bash', from: '1', to: '2' }],
  'node.rebootNeeded': false,
  'node.runCommand': printed('state none'),
}).declares({
  confirm: 'alder',
  data: 'none',
  needs: ['Sys.Modify /nodes/alder', 'Sys.PowerMgmt /nodes/alder'],
  effects: ['installs-packages alder', 'stops-node alder'],
  calls: ['POST /nodes/alder/apt/update', 'POST /nodes/alder/status command=reboot'],
})

planOf('node-retire', { input: { node }, guest: null }).declares({
  confirm: 'alder',
  data: 'none',
  needs: [],
  effects: [],
})

planOf('node-remove', {
  input: { node },
  ...nodeOff,
  'node.references': { replications: [], storages: [], backups: [], orphans: [], services: [], rules: [], groups: [] },
}).declares({
  confirm: 'alder',
  data: 'none',
  needs: ['Sys.Modify /'],
  effects: [],
  calls: ['DELETE /cluster/config/nodes/alder'],
})

planOf('node-folder-remove', { input: { node }, alder: null }).declares({
  confirm: 'alder',
  data: 'lost',
  needs: ['Sys.Modify /'],
  effects: [],
})

planOf('node-start-elsewhere', { input: { node, guests: [{ vmid, target: 'beech' }] }, ...nodeOff }).declares({
  confirm: 'alder',
  data: 'none',
  needs: ['Sys.Modify /'],
  effects: [],
})

planOf('cluster-expected', { input: { node: 'beech' }, ...nodeOff, cedar: { online: false }, quorate: false }).declares(
  { confirm: 'alder cedar', data: 'if-alive', needs: ['Sys.Modify /'], effects: [] },
)

planOf('corosync-repair', { input: { node }, ...nodeOff, 'node.runCommand': printed(corosyncText) }).declares({
  confirm: 'alder',
  data: 'none',
  needs: ['Sys.Modify /'],
  effects: [],
})

planOf('network-apply', {
  input: { node },
  'node.network': {
    interfaces: [nic('vmbr0', 'bridge', { cidr: '192.0.2.1/24' })],
    changes: '@@ -1,1 +1,2 @@\n iface vmbr0 inet static\n+\tmtu 9000\n',
    address: '192.0.2.1',
    guests: {},
  },
}).declares({
  confirm: 'alder',
  data: 'none',
  needs: ['Sys.Modify /nodes/alder'],
  effects: ['risks-vote alder'],
  calls: ['PUT /nodes/alder/network'],
})

planOf('access-put-back', {
  input: { path: '/vms', lines: { 'mia@pve': 'PVEAuditor' } },
}).declares({
  confirm: '/vms',
  data: 'none',
  needs: ['Permissions.Modify /vms'],
  effects: [],
  calls: ['PUT /access/acl path=/vms roles=PVEAuditor users=mia@pve propagate=1'],
})

test.each([
  [{ cores: '2' }, null],
  [{ args: '-S' }, 'web'],
  [{ hookscript: 'local:snippets/hook.sh' }, 'web'],
  [{ scsi1: '/dev/sdb' }, 'web'],
])('reverting a guest to %j asks to type %s', async (lines, confirm) => {
  const changes = Object.entries(lines).map(([key, from]) => ({ key, from, to: null }))
  expect((await planIn('guest-put-back', { input: { vmid, lines }, 'cluster.changesOf': changes })).plan.confirm).toBe(
    confirm,
  )
})
