import {
  applyCorosyncConfigChange,
  scheduleMembershipUpdate,
  updateMembershipNow,
  votesOf,
} from '../cluster/membership.ts'
import { endStandalone, isReinstalled } from '../cluster/standalone.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { serverError, noQuorumError } from '../protocol/errors.ts'
import type { TaskWorker } from '../tasks/task.ts'
import type { Node } from '../world/node.ts'
import type { World } from '../world/world.ts'

/**
 * Removes a node from corosync.conf. PVE checks neither whether the node is off nor whether it still has guests
 * (pve-cluster: src/PVE/API2/ClusterConfig.pm).
 */
async function removeNode(call: ApiCall): Promise<null> {
  await removeMember(call.world, call.node, { name: call.needed('node'), user: call.authid })
  return null
}

/** Removes a cluster member, for both the API and `pvecm delnode`. */
export async function removeMember(
  world: World,
  node: Node,
  { name, user }: { name: string; user: string },
): Promise<void> {
  if (!world.isWritable(node)) throw noQuorumError()
  const lock = 'file-corosync_conf'
  if (world.heldLocks.has(lock) || (!node.member && node.former?.includes(name) && name !== node.name)) {
    await world.scheduler.sleep(10)
    throw serverError("cfs-lock 'file-corosync_conf' error: got lock request timeout")
  }
  if (name === node.name) throw serverError('Cannot delete myself from cluster!')
  const gone = world.nodes.get(name)
  if (!world.cluster || !gone?.member) throw serverError(`Node/IP: ${name} is not a known host of the cluster.`)
  await world.scheduler.sleep(2)
  world.record(node.name, { user, msg: `deleting node ${name} from cluster`, tag: 'cluster', pri: 5 })
  gone.formerGhosts = isReinstalled(gone) ? [] : [...world.ghosts]
  gone.former = isReinstalled(gone) ? undefined : world.members().map((member) => member.name)
  gone.member = false
  world.cluster.version += 1
  if (world.guestsOn(name).length > 0) world.ghosts.add(name)
  for (const candidate of world.nodes.values()) {
    candidate.heardTasks.delete(name)
    candidate.members.delete(name)
    candidate.expected = undefined
  }
  gone.keys = `former ${name}`
  gone.quorate = isReinstalled(gone)
  gone.shownQuorate = gone.quorate
  gone.members = new Set([name])
  world.touch()
  applyCorosyncConfigChange(world)
  const { present, quorum } = votesOf(
    world,
    node,
    world.members().filter((other) => node.members.has(other.name)),
  )
  if (present >= quorum) return
  // Without quorum the lock cannot be released, and expires instead.
  world.heldLocks.add(lock)
  world.scheduler.after(120, () => world.heldLocks.delete(lock))
}

function create(call: ApiCall): string {
  const { world, node } = call
  if (world.cluster && node.member) throw serverError("cluster config '/etc/pve/corosync.conf' already exists")
  const name = call.needed('clustername')
  return world.tasks.start(
    { node: node.name, type: 'clustercreate', id: name, authid: call.authid },
    async (worker) => {
      worker.log('Corosync Cluster Engine Authentication key generator.')
      worker.log('Gathering 2048 bits for key from /dev/urandom.')
      worker.log('Writing corosync key to /etc/corosync/authkey.')
      if (world.cluster) throw new Error(`unable to open file '/etc/pve/corosync.conf.new.tmp.381' - Permission denied`)
      await worker.sleep(1.2)
      worker.log('Writing corosync config to /etc/pve/corosync.conf')
      worker.log('Restart corosync and cluster filesystem')
      createCluster(call.world, call.node, { name, nodeid: call.number('nodeid'), votes: call.number('votes') })
      await worker.sleep(1.3)
    },
  )
}

type Founder = { name: string; nodeid?: number | undefined; votes?: number | undefined }

/** Creates a cluster. For a few seconds it has no quorum, and does not list its own node. */
export function createCluster(world: World, node: Node, { name, nodeid = 1, votes = 1 }: Founder): void {
  world.cluster = { name, version: 1, qdevice: undefined }
  node.member = true
  node.id = nodeid
  node.votes = votes
  node.services.set('corosync', 'running')
  node.members = new Set()
  node.quorate = false
  node.shownQuorate = false
  node.heard.clear()
  for (const other of world.nodes.values()) if (other !== node) other.keys = other.name
  world.scheduler.after(6, () => updateMembershipNow(world))
}

function join(call: ApiCall): string {
  return call.world.tasks.start({ node: call.node.name, type: 'clusterjoin', id: '', authid: call.authid }, (worker) =>
    joinBody(call, worker),
  )
}

async function joinBody(call: ApiCall, worker: TaskWorker): Promise<void> {
  const { node } = call
  const world = call.world.outer
  refuseJoin(call, worker)
  const peer = [...world.nodes.values()].find(
    (candidate) => candidate.ip === call.text('hostname') || candidate.name === call.text('hostname'),
  )
  worker.log(`Establishing API connection with host '${call.needed('hostname')}'`)
  if (!peer || peer.power !== 'on') {
    await worker.sleep(3.3)
    throw new Error(`500 Can't connect to ${call.needed('hostname')}:8006 (No route to host)`)
  }
  const fingerprint = world.fingerprints.get(peer.name) ?? ''
  if (fingerprint.toUpperCase() !== call.needed('fingerprint').toUpperCase())
    throw new Error(`fingerprint '${fingerprint}' not verified, abort!`)
  const root = world.access.users.get('root@pam')
  // Only `pvecm add` can ask for a code, which it passes as a second line.
  const [password, code] = call.needed('password').split('\n')
  if (root?.password !== password) {
    await worker.sleep(3.4)
    throw new Error('401 authentication failure')
  }
  if (root?.totpSecret !== undefined && code === undefined)
    throw new Error('TFA-enabled login currently works only with a TTY.')
  worker.log('Login succeeded.')
  worker.log('check cluster join API version')
  if (call.text('link0') === undefined)
    worker.log(`No cluster network links passed explicitly, fallback to local node IP '${node.ip}'`)
  worker.log('Request addition of this node')
  await worker.sleep(1.2)
  if (peer.power !== 'on') throw new Error(`500 Can't connect to ${call.needed('hostname')}:8006 (No route to host)`)
  if (!world.cluster || !peer.member) throw new Error('500 node is not in a cluster')
  if (node.member) refuseListedNode(call, worker)
  worker.log('Join request OK, finishing setup locally')
  await becomeMember(call, worker, peer)
}

/** A name in corosync.conf can only be taken with `force`, and with its ID and votes (ClusterConfig.pm, addnode). */
function refuseListedNode(call: ApiCall, worker: TaskWorker): void {
  const { name, id, votes } = call.node
  if (call.flag('force') && (call.number('nodeid') ?? id) === id && (call.number('votes') ?? votes) === votes) return
  worker.log(`An error occurred on the cluster node: can't add existing node '${name}'`)
  throw new Error('Cluster join aborted!')
}

function refuseJoin(call: ApiCall, worker: TaskWorker): void {
  const { world, node } = call
  const problems = [
    ...(node.member && world.cluster
      ? [
          "* authentication key '/etc/corosync/authkey' already exists",
          "* cluster config '/etc/pve/corosync.conf' already exists",
        ]
      : []),
    ...(world.guestsOn(node.name).length > 0 ? ['* this host already contains virtual guests'] : []),
    ...(node.member && world.cluster ? ['* corosync is already running, is this node already in a cluster?!'] : []),
  ]
  if (problems.length === 0 || call.flag('force')) return
  worker.log('detected the following error(s):')
  for (const line of problems) worker.log(line)
  throw new Error('Check if node may join a cluster failed!')
}

/**
 * A joining node gets the cluster's keys immediately, which invalidates older tickets. Its new certificate follows 15
 * seconds later.
 */
async function becomeMember(call: ApiCall, worker: TaskWorker, peer: Node): Promise<void> {
  const { node } = call
  const world = call.world.outer
  const { cluster } = world
  if (!cluster) return
  worker.log('stopping pve-cluster service')
  worker.log(`backup old database to '/var/lib/pve-cluster/backup/config-${world.seconds()}.sql.gz'`)
  if (!node.member) {
    node.member = true
    node.id = call.number('nodeid') ?? Math.max(0, ...world.members().map((member) => member.id)) + 1
    node.votes = call.number('votes') ?? 1
  }
  node.former = undefined
  endStandalone(node)
  cluster.version += 1
  node.keys = `joining ${node.name}`
  node.services.set('corosync', 'running')
  node.quorate = false
  // The existing member counts the new node's vote before the two are connected.
  applyCorosyncConfigChange(world)
  world.scheduler.after(8, () => updateMembershipNow(world))
  scheduleMembershipUpdate(world)
  const { keys } = peer
  await worker.sleep(10)
  node.keys = keys
  worker.log('waiting for quorum...OK')
  worker.log('(re)generate node files')
  worker.log('generate new node certificate')
  await worker.sleep(4)
  worker.log('merge authorized SSH keys')
  worker.log('generated new node certificate, restart pveproxy and pvedaemon services')
  node.certificateSerial += 1
  world.onNodeChange(node)
  worker.log(`successfully added node '${node.name}' to cluster.`)
}

export const clusterConfigHandlers: Handlers = {
  'POST /cluster/config': create,
  'POST /cluster/config/join': join,
  'DELETE /cluster/config/nodes/{node}': removeNode,
}
