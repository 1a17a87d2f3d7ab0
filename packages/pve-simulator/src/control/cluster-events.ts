import { publishNodeMetrics } from '../stats/publish.ts'
import { hasLiveAddress } from '../world/interfaces.ts'
import { renderCorosyncConf } from '../cluster/corosync-file.ts'
import {
  applyCorosyncConfigChange,
  scheduleMembershipUpdate,
  updateMembershipNow,
  applyVoteChange,
} from '../cluster/membership.ts'
import { createCluster } from '../handlers/cluster-config.ts'
import { UsageError } from '../usage-error.ts'
import type { World } from '../world/world.ts'
import { nodeOf, type WorldEvent } from './event-target.ts'
import { arrayField, numberField, stringField, type JsonFields } from './input.ts'

function cutNetwork(world: World, body: JsonFields): void {
  world.networkGroup.clear()
  arrayField(body, 'groups').forEach((group, index) => {
    if (Array.isArray(group)) for (const name of group) world.networkGroup.set(String(name), index + 1)
  })
  for (const node of world.nodes.values())
    if (world.networkGroup.size > 0) node.lostAt = node.power === 'on' ? world.now() : node.lostAt
  scheduleMembershipUpdate(world)
}

/** Simulates `pvecm expected` on a node, which also applies to all nodes that it can reach. */
function expectVotes(world: World, body: JsonFields): void {
  const node = nodeOf(world, body)
  const votes = numberField(body, 'votes')
  for (const other of world.members()) if (world.hears(node, other)) other.expected = votes
  if (!node.member) {
    node.expected = votes
    node.quorate = votes === 1
  }
  applyVoteChange(world)
}

const qdevice =
  (change: (device: { connected: boolean; stoppedOn: Set<string> }, body: JsonFields) => void): WorldEvent =>
  (world, body) => {
    const device = world.cluster?.qdevice
    if (!device) throw new UsageError('There is no QDevice.')
    change(device, body)
    applyVoteChange(world)
  }

function setUpQdevice(world: World, body: JsonFields): void {
  if (!world.cluster) throw new UsageError('There is no cluster.')
  world.cluster.qdevice = {
    host: stringField(body, 'host') ?? '192.168.1.9:5403',
    connected: true,
    stoppedOn: new Set(),
  }
  world.cluster.version += 1
  applyVoteChange(world)
}

/**
 * Writes a new /etc/pve/corosync.conf. Its votes and second link apply immediately. Link 0 only takes an address
 * that its node has.
 */
function writeCorosync(world: World, body: JsonFields): void {
  const text = stringField(body, 'text') ?? ''
  const version = Number(/config_version: (\d+)/.exec(text)?.[1])
  if (!world.cluster || !(version > world.cluster.version)) return
  const before = renderCorosyncConf(world)
  for (const node of world.members()) if (!node.quorate) node.corosyncShared ??= before
  const running = world.cluster.version
  world.cluster.version = version
  for (const [, block = ''] of text.matchAll(/ node \{([^}]*)\}/g)) {
    const valueOf = (key: string) => new RegExp(`${key}: (\\S+)`).exec(block)?.[1]
    const node = world.nodes.get(valueOf('name') ?? '')
    if (!node) continue
    node.votes = Number(valueOf('quorum_votes') ?? 1)
    const secondIp = valueOf('ring1_addr')
    const ringIp = valueOf('ring0_addr') ?? ''
    const isMoved = ringIp !== (node.ringIp ?? node.ip) && hasLiveAddress(node, ringIp)
    if (isMoved) node.ringIp = ringIp
    if (isMoved || (secondIp && node.secondIp && secondIp !== node.secondIp))
      for (const member of world.members()) member.corosyncVersion ??= running
    node.secondIp = secondIp
  }
  applyCorosyncConfigChange(world)
}

/**
 * Simulates a manual repair of a cluster without quorum: corosync first starts everywhere with a new local file, then
 * the cluster's file gets the same text.
 */
function repairCorosync(world: World, body: JsonFields): void {
  const { cluster } = world
  if (!cluster) return
  if (cluster.sharedVersion !== undefined) {
    cluster.sharedVersion = undefined
    return
  }
  cluster.sharedVersion = cluster.version
  writeCorosync(world, body)
  for (const node of world.members()) {
    node.corosyncFile = undefined
    node.corosyncVersion = undefined
    node.services.set('corosync', 'running')
  }
  scheduleMembershipUpdate(world)
}

/** Simulates `rm -r /etc/pve/nodes/NAME`, which also deletes the guest configurations in it. */
function removeFolder(world: World, body: JsonFields): void {
  const name = stringField(body, 'node') ?? ''
  for (const guest of world.guestsOn(name)) world.guests.delete(guest.vmid)
  world.ghosts.delete(name)
  world.touch()
}

export const clusterEvents: Readonly<Record<string, WorldEvent>> = {
  'node-folder-remove': removeFolder,
  'network-cut': cutNetwork,
  'network-heal': cutNetwork,
  // Skips the seconds until corosync and pvestatd notice a change.
  'status-refresh': (world) => {
    updateMembershipNow(world)
    for (const node of world.nodes.values()) publishNodeMetrics(world, node)
  },
  'quorum-expected': expectVotes,
  'cluster-create': (world, body) => {
    createCluster(world, nodeOf(world, body), { name: stringField(body, 'name') ?? 'cluster' })
    updateMembershipNow(world)
  },
  'qdevice-setup': setUpQdevice,
  'qdevice-remove': (world) => {
    if (!world.cluster) throw new UsageError('There is no cluster.')
    world.cluster.qdevice = undefined
    world.cluster.version += 1
    applyVoteChange(world)
  },
  'qdevice-disconnect': qdevice((device) => {
    device.connected = false
  }),
  'qdevice-connect': qdevice((device) => {
    device.connected = true
  }),
  'qdevice-daemon-stop': qdevice((device, body) => device.stoppedOn.add(stringField(body, 'node') ?? '')),
  'qdevice-daemon-start': qdevice((device, body) => device.stoppedOn.delete(stringField(body, 'node') ?? '')),
  'corosync-write': writeCorosync,
  'corosync-write-alone': repairCorosync,
  // Sets a node's local corosync.conf. Without `text`, it reverts to the cluster's file.
  'corosync-file-set': (world, body) => {
    nodeOf(world, body).corosyncFile = stringField(body, 'text')
  },
  'cfs-lock-take': (world, body) => world.heldLocks.add(stringField(body, 'lock') ?? ''),
  'cfs-lock-release': (world, body) => world.heldLocks.delete(stringField(body, 'lock') ?? ''),
}
