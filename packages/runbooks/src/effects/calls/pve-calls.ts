import type { PveWrite } from '../../pve-write.ts'
import {
  needsNodeAreas,
  withEffects,
  withoutEffects,
  changesNode,
  needsNode,
  changesGuest,
  usesGuest,
  needsTarget,
  changesStorage,
  needsStorage,
  changesJob,
  changesCluster,
  needsCluster,
  needsHa,
  risksVote,
  type Touches,
  type Entry,
} from './entry.ts'
import { firewallCalls } from './firewall-calls.ts'
import {
  ifSet,
  stops,
  starts,
  startsByHa,
  resumes,
  suspends,
  takesSnapshot,
  deletesSnapshot,
  rollsBack,
  destroys,
  deletesVolume,
  deletesNamedDisks,
  movesDisk,
  mirrorsDisks,
  fills,
  allocatesDisks,
  restores,
  backsUp,
} from './guest-effects.ts'

const usesListedGuests: Touches = (write) => [
  ...(write.values['vmid']?.split(',') ?? []).map((id) => ({ kind: 'guest', id, withStorages: true }) as const),
  ...needsNode(write),
]
/** The IDs of HA resources (`vm:101`) and of replication jobs (`101-0`) contain the VMID. */
const changesGuestInId: Touches = ({ values: { sid, id } }) => [
  { kind: 'guest', id: /\d+/.exec(sid ?? id ?? '')?.[0] ?? '' },
]

const backupJob = withoutEffects('nothing happens until the job runs', changesJob, needsStorage)
const replication = withoutEffects('affects only the replica', changesJob, changesGuestInId, needsTarget)
const storageEntry = withoutEffects('the data on the storage stays', changesStorage)
const erasesDisk = withEffects([({ node }) => [{ kind: 'erases-disk', node }]], needsNodeAreas('node', 'storage'))
const stagedNetwork = withoutEffects('nothing happens until the changes are applied', changesNode)
const packageSources = withoutEffects('installs nothing', needsNodeAreas('node', 'repository'))
const haPlacement = withoutEffects('only HA itself moves guests, which the plan forecasts', needsHa)
const mapping = withoutEffects('nothing happens until a guest starts with it')
const notifications = withoutEffects('changes only where messages go')

/** The calls that runbooks may send. One without an entry does not compile. */
export const callEffects = {
  ...firewallCalls,

  'POST /nodes/{node}/{kind}/{vmid}/status/start': withEffects([starts], usesGuest),
  'POST /nodes/{node}/{kind}/{vmid}/status/resume': withEffects([resumes], usesGuest),
  'POST /nodes/{node}/{kind}/{vmid}/status/shutdown': withEffects([stops()], changesGuest),
  'POST /nodes/{node}/{kind}/{vmid}/status/stop': withEffects([stops()], changesGuest),
  'POST /nodes/{node}/{kind}/{vmid}/status/reboot': withEffects([stops('restarts'), starts], usesGuest),
  'POST /nodes/{node}/qemu/{vmid}/status/reset': withEffects([stops('restarts')], usesGuest),
  'POST /nodes/{node}/{kind}/{vmid}/status/suspend': withEffects([suspends], usesGuest),
  'POST /nodes/{node}/{kind}/{vmid}/snapshot': withEffects([takesSnapshot], usesGuest),
  'PUT /nodes/{node}/{kind}/{vmid}/snapshot/{snapname}/config': withoutEffects('sets only notes'),
  'DELETE /nodes/{node}/{kind}/{vmid}/snapshot/{snapname}': withEffects([deletesSnapshot], usesGuest),
  'POST /nodes/{node}/{kind}/{vmid}/snapshot/{snapname}/rollback': withEffects(
    [rollsBack, ifSet('start', resumes)],
    usesGuest,
  ),
  'POST /nodes/{node}/{kind}': withEffects(
    [fills('disk'), allocatesDisks, restores, ifSet('start', resumes)],
    changesGuest,
    needsNode,
  ),
  'DELETE /nodes/{node}/{kind}/{vmid}': withEffects([destroys], usesGuest),
  'POST /nodes/{node}/{kind}/{vmid}/clone': withEffects([fills('copy')], usesGuest, needsTarget),
  'POST /nodes/{node}/{kind}/{vmid}/migrate': withEffects(
    [ifSet('restart', stops('restarts')), ifSet('with-local-disks', mirrorsDisks)],
    usesGuest,
    needsTarget,
  ),
  'POST /nodes/{node}/{kind}/{vmid}/template': withoutEffects(
    'the guest is off, and its disks keep their data',
    usesGuest,
  ),
  'POST /nodes/{node}/qemu/{vmid}/config': withEffects([deletesNamedDisks, allocatesDisks], changesGuest),
  'PUT /nodes/{node}/{kind}/{vmid}/config': withEffects([deletesNamedDisks, allocatesDisks], changesGuest),
  'PUT /nodes/{node}/{kind}/{vmid}/resize': withEffects([fills('growth')], usesGuest),
  'POST /nodes/{node}/qemu/{vmid}/move_disk': withEffects([fills('disk'), ifSet('delete', movesDisk)], usesGuest),
  'POST /nodes/{node}/lxc/{vmid}/move_volume': withEffects([fills('disk'), ifSet('delete', movesDisk)], usesGuest),
  'PUT /nodes/{node}/qemu/{vmid}/cloudinit': withoutEffects('rewrites a generated drive in place', changesGuest),
  'POST /nodes/{node}/qemu/{vmid}/agent/fstrim': withoutEffects('discards only unused blocks', usesGuest),
  'POST /nodes/{node}/qemu/{vmid}/agent/exec': withoutEffects('acts only inside the guest', usesGuest),

  'POST /nodes/{node}/vzdump': withEffects([backsUp], usesListedGuests),
  'POST /cluster/backup': backupJob,
  'PUT /cluster/backup/{id}': backupJob,
  'DELETE /cluster/backup/{id}': backupJob,
  'POST /cluster/replication': replication,
  'PUT /cluster/replication/{id}': replication,
  'DELETE /cluster/replication/{id}': replication,
  'POST /nodes/{node}/replication/{id}/schedule_now': replication,

  'POST /nodes/{node}/disks/lvmthin': erasesDisk,
  'POST /nodes/{node}/disks/zfs': erasesDisk,
  'POST /nodes/{node}/disks/directory': erasesDisk,
  'PUT /nodes/{node}/disks/wipedisk': erasesDisk,

  'POST /storage': storageEntry,
  'PUT /storage/{storage}': storageEntry,
  'DELETE /storage/{storage}': storageEntry,
  'POST /nodes/{node}/aplinfo': withEffects([fills('file')], needsNode),
  'POST /nodes/{node}/storage/{storage}/download-url': withEffects([fills('file')], needsNode),
  'PUT /nodes/{node}/storage/{storage}/content/{volume}': withoutEffects(
    'sets only notes and protection',
    needsStorage,
  ),
  'DELETE /nodes/{node}/storage/{storage}/content/{volume}': withEffects([deletesVolume], needsStorage),

  'POST /nodes/{node}/status': withEffects([({ node }) => [{ kind: 'stops-node', node }]], changesNode, needsCluster),
  'PUT /nodes/{node}/network': withEffects([risksVote], changesNode, needsCluster),
  'POST /nodes/{node}/network': stagedNetwork,
  'DELETE /nodes/{node}/network': stagedNetwork,
  'PUT /nodes/{node}/network/{iface}': stagedNetwork,
  'DELETE /nodes/{node}/network/{iface}': stagedNetwork,
  'POST /nodes/{node}/apt/repositories': packageSources,
  'PUT /nodes/{node}/apt/repositories': packageSources,
  'POST /nodes/{node}/apt/update': packageSources,
  'POST /nodes/{node}/services/{service}/start': withoutEffects('leaves a running service alone', changesNode),
  'POST /nodes/{node}/services/{service}/reload': withoutEffects('the API’s daemons keep their tasks', changesNode),
  'POST /nodes/{node}/services/{service}/stop': withEffects([risksVote], changesNode),
  'POST /nodes/{node}/services/{service}/restart': withEffects(
    [(write) => (write.values['service'] === 'corosync' ? risksVote(write) : [])],
    changesNode,
  ),
  'POST /nodes/{node}/hosts': withoutEffects('services keep their addresses until they restart', changesNode),
  'PUT /nodes/{node}/dns': withoutEffects('open connections stay', needsNodeAreas('network')),
  'PUT /nodes/{node}/time': withoutEffects('sets the zone, and not the clock', needsNodeAreas('time')),
  'POST /cluster/mapping/pci': mapping,
  'POST /cluster/mapping/usb': mapping,
  'POST /cluster/mapping/dir': mapping,
  'PUT /cluster/options': withoutEffects('applies only to later tasks'),
  'POST /nodes/{node}/wakeonlan': withoutEffects('can only switch a node on', changesNode),
  'PUT /nodes/{node}/config': withoutEffects('sets notes, or a delay for the next boot'),
  'PUT /nodes/{node}/certificates/acme/certificate': withoutEffects('guests do not use the certificate', changesNode),
  'DELETE /nodes/{node}/tasks/{upid}': withoutEffects(
    'the task cleans up after itself',
    needsNodeAreas('node', 'storage'),
  ),

  'POST /cluster/config': withoutEffects('a single node keeps its quorum', changesCluster),
  'POST /cluster/config/join': withoutEffects('adds a vote, and the node has no guests', changesCluster),
  'DELETE /cluster/config/nodes/{node}': withoutEffects(
    'the node is off, so its vote is missing already',
    changesCluster,
  ),
  'PUT /cluster/ceph/flags/{flag}': withoutEffects('stops no daemon', needsCluster),
  'POST /cluster/ha/resources': withEffects([startsByHa('started')], changesGuestInId, needsHa),
  'PUT /cluster/ha/resources/{sid}': withEffects([startsByHa()], changesGuestInId, needsHa),
  'DELETE /cluster/ha/resources/{sid}': withoutEffects('the guest stays as it is', changesGuestInId, needsHa),
  'POST /cluster/ha/status/arm-ha': withoutEffects(
    'HA returns to its configuration, which the plan forecasts',
    needsHa,
  ),
  'POST /cluster/ha/status/disarm-ha': withoutEffects('guests stay as they are', needsHa),
  'POST /cluster/ha/rules': haPlacement,
  'POST /cluster/ha/groups': haPlacement,
  'PUT /cluster/ha/rules/{rule}': haPlacement,
  'DELETE /cluster/ha/rules/{rule}': haPlacement,
  'PUT /cluster/ha/groups/{group}': haPlacement,
  'DELETE /cluster/ha/groups/{group}': haPlacement,

  'POST /access/roles': withoutEffects('grants nothing by itself'),
  'DELETE /access/roles/{roleid}': withoutEffects('changes only who has access'),
  'PUT /access/password': withoutEffects('changes only who has access'),
  'PUT /access/users/{userid}/unlock-tfa': withoutEffects('changes only who has access'),
  'POST /access/users/{userid}/token/{tokenid}': withoutEffects('changes only who has access'),
  'PUT /access/users/{userid}/token/{tokenid}': withoutEffects('changes only who has access'),
  'DELETE /access/users/{userid}/token/{tokenid}': withoutEffects('changes only who has access'),
  'PUT /access/acl': withoutEffects('changes only who has access'),
  'PUT /pools': withoutEffects('changes only who has access'),
  'POST /cluster/notifications/endpoints/webhook': notifications,
  'PUT /cluster/notifications/endpoints/webhook/{name}': notifications,
  'DELETE /cluster/notifications/endpoints/webhook/{name}': notifications,
  'POST /cluster/notifications/matchers': notifications,
  'DELETE /cluster/notifications/matchers/{name}': notifications,
  'POST /cluster/notifications/targets/{name}/test': notifications,
} satisfies Partial<Record<PveWrite, Entry>>

export type KnownWrite = keyof typeof callEffects
