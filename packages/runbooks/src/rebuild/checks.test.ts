import { accessFrom, firewallOf } from '../firewall/testing/situation.ts'
import { backup, corosyncText, disk, now, otherIdentity, stopped } from '../testing/samples.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { testVerify, testWarnings } from '../testing/step-tables.ts'
import { testChecks, testGuard } from '../testing/tables.ts'
import {
  failingStorages,
  formerly,
  installed,
  isBack,
  member,
  mounted,
  node,
  onNewNode,
  singleNode,
  uplink,
  survivor,
  unplugged,
  withNetwork,
  withVolumes,
} from './testing/situations.ts'

const lockedOut = combine(formerly({ answers: firewallOf('datacenter') }), accessFrom('198.51.100.7', '192.0.2.30'))

testChecks('node-rebuild', singleNode, [
  ['the user is not root', { user: 'lena@pve' }, 'rebuild.needs-root'],
  ['nothing was saved', { 'node.savedSettings': null }, 'rebuild.not-saved'],
  ['PVE was installed under another name', { 'cluster.ownName': 'pve' }, 'rebuild.other-name'],
  ['the node was in a cluster', formerly({ files: { '/etc/pve/corosync.conf': corosyncText } }), 'rebuild.was-member'],
  ['the chosen storage does not exist', { input: { storage: 'tank' } }, 'rebuild.no-target'],
  ['the chosen backup is not the guest’s', { input: { archives: [backup(11).volid] } }, 'rebuild.no-archive'],
  ['the firewall would lock Steward out', lockedOut, 'firewall.cuts'],
  ['that firewall is to stay disabled', { ...lockedOut, input: { firewall: false } }, null],
])

testWarnings('node-rebuild', singleNode, [
  ['a disk is unplugged', installed(unplugged), 'rebuild.storage-missing'],
  ['the former boot disk is still there', installed({ pvs: '/dev/sdd3 pve-OLD-1A2B lvm2' }), 'rebuild.old-root'],
  ['a guest has no backup', formerly({ guest: { backups: [] } }), 'rebuild.lost'],
  ['the restores may not fit', installed({ 'pvesm status': 'fast lvmthin active 9000 0 9000 0%' }), 'rebuild.space'],
  ['the settings are a week old', { elapsedSec: 7 * 86_400 }, 'rebuild.old'],
  ['the release is another', { alder: { version: '8.4.1' } }, 'rebuild.release'],
  ['network changes are pending', withNetwork(['eno1'], {}, '+auto vmbr7'), 'rebuild.network-pending'],
])

const replicaOf = (syncedAt: number): Situation => ({ 'guest.replicas': [{ job: '101-0', target: 'beech', syncedAt }] })
const withGuest = onNewNode({ guest: {} }, installed({}, { 101: {} }))
const inOtherCluster = onNewNode({ 'cluster.membership': { name: 'work', version: 1, quorate: true, members: [] } })
const readdressed = onNewNode(withNetwork(['eno1'], { cidr: '192.0.2.9/24' }), {
  'node.addresses': [{ address: '192.0.2.9', prefix: 24, on: 'vmbr0', gateway: true, changes: false }],
  'GET /nodes/{node}/hosts': { data: '192.0.2.9 alder' },
})

testChecks('node-rebuild', member, [
  ['its certificate is not confirmed', { input: { join: undefined } }, 'rebuild.needs-join'],
  ['it has another name', onNewNode({ 'cluster.ownName': 'pve' }), 'rebuild.other-name'],
  ['it has another address', readdressed, 'rebuild.other-address'],
  ['it has a guest, which the join would discard', withGuest, 'rebuild.has-guests'],
  ['it is in another cluster', inOtherCluster, 'cluster.member'],
  ['the former installation still answers', { 'node.liveness': 'answers' }, 'off.answers'],
  ['the others have no quorum', { quorate: false }, 'join.no-quorum'],
  ['it has joined, and quorum is lost', { alder: { online: true }, quorate: false }, 'check.quorum-lost'],
  ['a replica is newer than the backup', replicaOf(now - 60), 'rebuild.replica'],
  ['the user prefers the backup', { ...replicaOf(now - 60), input: { archives: [backup(18).volid] } }, null],
  ['a replica is older', replicaOf(backup(17).takenAt), null],
])

const withMtu = formerly({
  answers: {
    'GET /nodes/{node}/network': [
      { iface: 'eno1', type: 'eth' },
      { ...uplink, mtu: 1400 },
    ],
  },
})
testGuard('node-rebuild', 'network-save-vmbr0', combine(member, withMtu), [
  ['its bridge is edited', onNewNode(withNetwork(['eno1'], { mtu: 9000 })), 'network.changed'],
  ['it was joined by hand', { alder: { online: true } }, 'cluster.member'],
])

testGuard('node-rebuild', 'cluster-join-alder', member, [
  ['a guest is created on the node', withGuest, 'rebuild.has-guests'],
  ['it joins another cluster', inOtherCluster, 'cluster.member'],
  ['the former installation boots', { 'node.liveness': 'online' }, 'off.back'],
  ['quorum is lost', { quorate: false }, 'check.quorum-lost'],
])

testGuard('node-rebuild', 'cluster-ha-vm:101', { ...member, 'GET /cluster/ha/resources': [{ sid: 'vm:101' }] }, [
  ['its state is changed', { 'GET /cluster/ha/resources': [{ sid: 'vm:101', state: 'stopped' }] }, 'put-back.changed'],
  ['HA recovers the guest', { guest: { node: 'beech' } }, 'rebuild.guest-changed'],
])

testGuard('node-rebuild', 'guests-configs-1', { ...member, atStep: isBack }, [
  ['the disk turns out to exist', withVolumes(disk), 'rebuild.guest-changed'],
  ['its storage cannot be listed', failingStorages, 'rebuild.guest-changed'],
  ['the disk had been moved', { config: { scsi0: survivor } }, 'rebuild.guest-changed'],
  ['the guest runs', { guest: { status: 'running' } }, 'rebuild.guest-changed'],
])

const copy: Situation = {
  'GET /cluster/resources': [{ vmid: 102, type: 'qemu', node, name: 'web', status: 'stopped' }],
}
const withDirectory = formerly({
  config: { onboot: '1', virtiofs0: 'films', virtiofs1: 'music' },
  outputs: { 'findmnt --ascii': `${mounted['findmnt --ascii']}\n${'/tank'.padEnd(20)} tank zfs rw` },
  answers: {
    'GET /cluster/mapping/dir': [
      { id: 'films', map: ['node=alder,path=/tank/films'] },
      { id: 'music', map: ['node=alder,path=/mnt/data/music'] },
    ],
  },
})
const beforeStart = {
  ...singleNode,
  ...withDirectory,
  'GET /cluster/mapping/dir': [],
  atStep: { ...isBack, ...installed({ 'zpool status': '  pool: tank' }) },
}

testGuard('node-rebuild', 'start-guest-101', beforeStart, [
  ['another guest has its VMID', { config: otherIdentity }, 'rebuild.guest-changed'],
  ['a copy runs', { ...copy, other: {} }, 'rebuild.hold-copy'],
  ['a copy is off', { ...copy, other: stopped }, null],
  ['the pool of its directory is not imported', installed(), 'rebuild.not-mounted'],
  ['the disk of its directory is not mounted', { 'storage.whyInactive': 'not mounted' }, 'storage-config.inactive'],
])
const withoutPassword = combine(
  singleNode,
  formerly({ config: { scsi0: survivor, cipassword: '<redacted>' } }),
  withVolumes(survivor),
)
const withPassword = combine(isBack, { config: { cipassword: '**********' } })
testGuard('node-rebuild', 'start-guest-101', { ...withoutPassword, atStep: withPassword }, [
  ['its backup has not supplied the password', { config: { cipassword: null } }, 'rebuild.hold-secrets'],
])
testGuard('node-rebuild', 'start-onboot-101', beforeStart, [
  ['another guest has its VMID', { config: otherIdentity }, 'rebuild.guest-changed'],
])
const wasOff = formerly({ config: { onboot: '1' }, guest: { wasRunning: false } })
testGuard('node-rebuild', 'start-onboot-101', { ...singleNode, ...wasOff, atStep: isBack }, [
  ['a copy of a guest that was off runs', { ...copy, other: {} }, 'rebuild.hold-copy'],
])

testVerify('node-rebuild', 'backups-choose-101', singleNode, [
  ['there is a newer backup', { files: [backup(19)] }, 'succeeds'],
  ['only an older one is left', { files: [backup(17)] }, 'fails'],
  ['it is damaged', { files: [backup(18, { fault: 'damaged' })] }, 'fails'],
  ['it is another guest’s', { 'storage.backupConfig': otherIdentity }, 'fails'],
])
testVerify('node-rebuild', 'backups-check-101', singleNode, [
  ['guest and disk are there', { ...isBack, ...withVolumes(disk) }, 'succeeds'],
  ['the disk is missing', isBack, 'fails'],
])

testChecks('jobs-resume', { input: { backups: ['nightly'] }, jobs: { nightly: { enabled: '0' } } }, [
  ['the job is enabled', { jobs: { nightly: {} } }, 'jobs-resume.none'],
])

const onLun = formerly({
  answers: { 'GET /storage': [{ storage: 'san', type: 'lvm', vgname: 'guests', base: 'lun:0.0.1.a' }] },
})
testGuard(
  'node-rebuild',
  'storages-create-san',
  {
    ...singleNode,
    ...onLun,
    'GET /nodes/{node}/disks/lvm': { children: [{ name: 'guests', size: 1, free: 0, children: [] }] },
  },
  [
    [
      'the LUN has no volume group, so that PVE would format it',
      { 'GET /nodes/{node}/disks/lvm': { children: [] } },
      'rebuild.no-group',
    ],
    [
      'another storage has taken its ID',
      { 'GET /storage': [{ storage: 'san', type: 'dir', path: '/san' }] },
      'put-back.changed',
    ],
  ],
)

const withBackup = (vmid: number, ctime: number): Situation => ({
  'GET /nodes/{node}/storage/{storage}/content': [{ vmid, ctime, content: 'backup' }],
})
testVerify('node-rebuild', 'storages-others', singleNode, [
  ['a guest that was never saved has a new backup', withBackup(140, now), 'fails'],
  ['a removed guest has an old one', withBackup(140, 1), 'succeeds'],
  ['a known guest has a new one', withBackup(101, now), 'succeeds'],
])
