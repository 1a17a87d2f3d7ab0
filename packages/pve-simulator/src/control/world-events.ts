import { removeFromDns } from '../cluster/addresses.ts'
import { setNodeHung, powerOff, powerOn } from '../cluster/boot.ts'
import { renderCorosyncConf } from '../cluster/corosync-file.ts'
import {
  applyCorosyncConfigChange,
  scheduleMembershipUpdate,
  updateMembershipNow,
  applyVoteChange,
} from '../cluster/membership.ts'
import { reinstallNode } from '../cluster/reinstall.ts'
import { markHostPathMissing } from '../guests/host-paths.ts'
import { holdFlock, powerOffFromInside, handleGuestExit, handleGuestStart } from '../guests/power.ts'
import { createCluster } from '../handlers/cluster-config.ts'
import { setServiceState } from '../handlers/node-admin.ts'
import { plugInNetworkCard, restoreNetwork, stageInterface } from '../handlers/node-network.ts'
import { publishNodeMetrics } from '../stats/publish.ts'
import { UsageError } from '../usage-error.ts'
import { vendorFaultKinds } from '../vendors/faults.ts'
import { makeCeph } from '../world/ceph.ts'
import { runStates } from '../world/description.ts'
import { isRunning, type Guest } from '../world/guest.ts'
import type { Node } from '../world/node.ts'
import { installUpdates } from '../world/packages.ts'
import { addUsedBytes, type Volume } from '../world/storage.ts'
import type { World } from '../world/world.ts'
import { jsonFieldsOf, arrayField, numberField, stringField, type JsonFields } from './input.ts'
import { addSnapshot } from './snapshots.ts'

export type WorldEvent = (world: World, body: JsonFields) => unknown

function nodeOf(world: World, body: JsonFields): Node {
  const name = stringField(body, 'node') ?? ''
  const node = world.nodes.get(name)
  if (!node) throw new UsageError(`There is no node "${name}".`)
  return node
}

function guestOf(world: World, body: JsonFields): Guest {
  const guest = world.guests.get(numberField(body, 'vmid') ?? 0)
  if (!guest) throw new UsageError(`There is no guest ${String(body.vmid)}.`)
  return guest
}

const service =
  (name: string, state: 'running' | 'dead'): WorldEvent =>
  (world, body) =>
    setServiceState(world, nodeOf(world, body), name, state)

function cutNetwork(world: World, body: JsonFields): void {
  world.networkGroup.clear()
  arrayField(body, 'groups').forEach((group, index) => {
    if (Array.isArray(group)) for (const name of group) world.networkGroup.set(String(name), index + 1)
  })
  for (const node of world.nodes.values())
    if (world.networkGroup.size > 0) node.lostAt = node.power === 'on' ? world.now() : node.lostAt
  scheduleMembershipUpdate(world)
}

function hangStorage(world: World, body: JsonFields): void {
  const id = stringField(body, 'storage') ?? ''
  if (!world.storages.has(id)) throw new UsageError(`There is no storage "${id}".`)
  const only = stringField(body, 'node')
  for (const node of world.nodes.values()) if (only === undefined || only === node.name) node.hanging.add(id)
}

function recoverStorage(world: World, body: JsonFields): void {
  const id = stringField(body, 'storage')
  for (const node of world.nodes.values()) {
    if (id === undefined) node.hanging.clear()
    else node.hanging.delete(id)
    world.scheduler.after(1, () => publishNodeMetrics(world, node))
  }
}

/** Makes a distribution's download host misbehave. Without `how`, it works normally again. */
function vendorTrouble(world: World, body: JsonFields): void {
  const host = stringField(body, 'host') ?? ''
  const how = vendorFaultKinds.find((one) => one === stringField(body, 'how'))
  if (how === undefined) world.vendorTroubles.delete(host)
  else world.vendorTroubles.set(host, how)
}

/**
 * Writes these fields into the guest: `state`, `lock` (null removes it), `behaviour`, `agent`, `node`, `disksOn`,
 * `config`.
 */
function setGuest(world: World, body: JsonFields): void {
  const guest = guestOf(world, body)
  const state = runStates.find((one) => one === stringField(body, 'state'))
  if (state === 'stopped') handleGuestExit(world, guest)
  else if (state !== undefined) {
    if (!isRunning(guest)) handleGuestStart(world, guest)
    guest.state = state
    if (state === 'io-error') guest.failedWrites = 3
  }
  if (body.lock === null) delete guest.config.lock
  else if (stringField(body, 'lock') !== undefined) guest.config.lock = stringField(body, 'lock') ?? ''
  for (const [key, value] of Object.entries(jsonFieldsOf(body.config))) {
    if (value === null) delete guest.config[key]
    else if (typeof value === 'string' || typeof value === 'number') guest.config[key] = value
  }
  const behaviours = ['obedient', 'ignores-acpi', 'frozen-qemu', 'writes-to-dead-storage', 'powers-off'] as const
  guest.behaviour = behaviours.find((one) => one === stringField(body, 'behaviour')) ?? guest.behaviour
  guest.agent = (['alive', 'refuses', 'dead'] as const).find((one) => one === stringField(body, 'agent')) ?? guest.agent
  guest.node = stringField(body, 'node') ?? guest.node
  guest.disksOn = stringField(body, 'disksOn') ?? guest.disksOn
  world.touch()
}

function startTask(world: World, body: JsonFields): { upid: string } {
  const node = nodeOf(world, body)
  const seconds = numberField(body, 'seconds')
  const endsAs = stringField(body, 'endsAs')
  const lines = arrayField(body, 'log').map(String)
  const upid = world.tasks.start(
    {
      node: node.name,
      type: stringField(body, 'taskType') ?? 'qmstart',
      id: stringField(body, 'id') ?? '',
      authid: stringField(body, 'user') ?? 'root@pam',
    },
    async (worker) => {
      const guest = world.guests.get(Number(stringField(body, 'id')))
      if (body.holdsLock === true && guest) await worker.lock(guest.flock, '')
      for (const line of lines) worker.log(line)
      if (seconds === undefined) await worker.forever()
      else await worker.sleep(seconds)
      if (endsAs !== undefined) throw new Error(endsAs)
    },
  )
  return { upid }
}

function killTask(world: World, body: JsonFields): void {
  const upid = stringField(body, 'upid')
  const vmid = stringField(body, 'vmid')
  const type = stringField(body, 'taskType')
  const running = [...world.nodes.keys()].flatMap((node) => world.tasks.running(node))
  const chosen = running.filter(
    (task) =>
      (upid === undefined || task.upid === upid) &&
      (vmid === undefined || task.id === vmid) &&
      (type === undefined || task.type === type),
  )
  for (const task of chosen) world.tasks.stop(task, body.hard === true)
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

function renewCertificate(world: World, body: JsonFields): void {
  const node = nodeOf(world, body)
  node.certificateSerial += 1
  world.onNodeChange(node)
}

function revokeToken(world: World, body: JsonFields): void {
  const [user = '', token = ''] = (stringField(body, 'token') ?? '').split('!')
  if (!world.access.users.get(user)?.tokens.delete(token))
    throw new UsageError(`There is no token "${String(body.token)}".`)
  world.access.changed()
}

/** Removes all permissions of a user, and the user from all groups. */
function clearAcl(world: World, body: JsonFields): void {
  const { access } = world
  access.acl = access.acl.filter((entry) => entry.ugid !== stringField(body, 'user'))
  const user = access.users.get(stringField(body, 'user') ?? '')
  if (!user) throw new UsageError(`There is no user "${String(body.user)}".`)
  user.groups.clear()
  access.changed()
}

/**
 * Writes a new /etc/pve/corosync.conf. Its votes and second link apply immediately. The main addresses stay, because
 * the API listens there.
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
    if (secondIp && node.secondIp && secondIp !== node.secondIp)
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

export const worldEvents: Readonly<Record<string, WorldEvent>> = {
  'node-power-off': (world, body) => {
    const node = nodeOf(world, body)
    node.powerCuts += 1
    powerOff(world, node)
  },
  'node-power-on': (world, body) => powerOn(world, nodeOf(world, body)),
  'node-reinstall': (world, body) => {
    const node = nodeOf(world, body)
    node.powerCuts += 1
    powerOff(world, node)
    reinstallNode(node)
    powerOn(world, node)
  },
  'directory-remove': (world, body) => markHostPathMissing(nodeOf(world, body), stringField(body, 'path') ?? ''),
  'dns-remove-nodes': removeFromDns,
  'node-hang': (world, body) => setNodeHung(world, nodeOf(world, body), true),
  'node-unhang': (world, body) => setNodeHung(world, nodeOf(world, body), false),
  'node-maintenance': (world, body) => {
    nodeOf(world, body).maintenance = body.on !== false
    nodeOf(world, body).maintenanceAsked = true
    nodeOf(world, body).maintenanceSince = world.now()
    world.touch()
  },
  'node-folder-remove': removeFolder,
  'vendor-trouble': vendorTrouble,
  'network-cut': cutNetwork,
  'network-heal': cutNetwork,
  'network-restore': (world, body) => restoreNetwork(world, nodeOf(world, body)),
  'network-stage': (world, body) => {
    const set = Object.entries(jsonFieldsOf(body.set)).flatMap(([key, value]) =>
      typeof value === 'string' || typeof value === 'number' ? [[key, value] as const] : [],
    )
    stageInterface(world, nodeOf(world, body), stringField(body, 'iface') ?? 'vmbr1', Object.fromEntries(set))
  },
  'card-plug': (world, body) => plugInNetworkCard(nodeOf(world, body), stringField(body, 'iface') ?? 'enx00e04c680001'),
  'storage-hang': hangStorage,
  'storage-recover': recoverStorage,
  'storage-set': (world, body) => {
    const storage = world.storages.get(stringField(body, 'storage') ?? '')
    if (storage) storage.content = stringField(body, 'content') ?? storage.content
    world.touch()
  },
  'pve-older': (world, body) => {
    world.older = stringField(body, 'version')
    world.touch()
  },
  'root-fill': (world, body) => {
    const node = nodeOf(world, body)
    node.rootUsed = node.root - (numberField(body, 'free') ?? 0)
  },
  'storage-fill': (world, body) => {
    const storage = world.storages.get(stringField(body, 'storage') ?? '')
    for (const key of storage?.used.keys() ?? [])
      storage?.used.set(key, Math.floor((storage.total * (numberField(body, 'percent') ?? 100)) / 100))
  },
  // One large disk image fills a shared storage to `percent`. Deleting it frees the space again.
  'storage-fill-with-file': (world, body) => {
    const storage = world.storages.get(stringField(body, 'storage') ?? '')
    if (!storage) return
    const size = Math.floor((storage.total * (numberField(body, 'percent') ?? 100)) / 100) - (storage.used.get('') ?? 0)
    const name = `import/${stringField(body, 'file') ?? ''}`
    if (size <= 0 || storage.volumes.some((volume) => volume.name === name)) return
    storage.volumes.push({ name, content: 'import', format: 'raw', size, ctime: world.seconds() })
    addUsedBytes(storage, '', size)
    world.touch()
  },
  // Damages all backups of a guest, so that their restore fails.
  'backups-damage': (world, body) => {
    const isHit = ({ content, vmid }: Volume) => content === 'backup' && vmid === numberField(body, 'vmid')
    for (const storage of world.storages.values())
      storage.volumes = storage.volumes.map((volume) => (isHit(volume) ? { ...volume, damaged: true } : volume))
  },
  // Adds the backup of a removed container that had this VMID.
  'former-backup-add': (world, body) => {
    const storage = world.storages.get(stringField(body, 'storage') ?? '')
    if (!storage) return
    const vmid = numberField(body, 'vmid') ?? 0
    const name = `backup/vzdump-lxc-${vmid}-2025_01_01-00_00_00.tar.zst`
    const ctime = Date.UTC(2025, 0) / 1000
    storage.volumes.push({
      name,
      content: 'backup',
      format: 'tar.zst',
      size: 1024,
      vmid,
      ctime,
      archived: { hostname: 'former' },
    })
  },
  'backup-jobs-remove': (world) => {
    world.jobs = []
  },
  'pool-add': (world, body) => {
    const pool = { comment: undefined, guests: new Set<number>(), storages: new Set<string>() }
    world.access.pools.set(stringField(body, 'pool') ?? '', pool)
    world.access.changed()
  },
  // Writes a snippet as in a shell, on one node or on a shared storage.
  'snippet-write': (world, body) => {
    const storage = world.storages.get(stringField(body, 'storage') ?? '')
    const [text, node] = [stringField(body, 'text') ?? '', stringField(body, 'node')]
    storage?.volumes.push({
      name: `snippets/${stringField(body, 'file') ?? ''}`,
      content: 'snippets',
      format: 'snippet',
      size: Buffer.byteLength(text),
      text,
      ctime: world.seconds(),
      ...(node !== undefined && { node }),
    })
  },
  'pvestatd-stop': service('pvestatd', 'dead'),
  'pvestatd-start': service('pvestatd', 'running'),
  'pvedaemon-stop': service('pvedaemon', 'dead'),
  'pvedaemon-start': service('pvedaemon', 'running'),
  'pvedaemon-freeze': (world, body) => nodeOf(world, body).frozen.add('pvedaemon'),
  'pvedaemon-thaw': (world, body) => nodeOf(world, body).frozen.delete('pvedaemon'),
  'pveproxy-freeze': (world, body) => nodeOf(world, body).frozen.add('pveproxy'),
  'pveproxy-thaw': (world, body) => nodeOf(world, body).frozen.delete('pveproxy'),
  'pveproxy-stop': service('pveproxy', 'dead'),
  'pveproxy-start': service('pveproxy', 'running'),
  'pmxcfs-freeze': (world, body) => nodeOf(world, body).frozen.add('pmxcfs'),
  'pmxcfs-thaw': (world, body) => nodeOf(world, body).frozen.delete('pmxcfs'),
  'pmxcfs-stop': service('pve-cluster', 'dead'),
  'pmxcfs-start': service('pve-cluster', 'running'),
  'corosync-stop': service('corosync', 'dead'),
  'corosync-start': service('corosync', 'running'),
  'lrm-stop': service('pve-ha-lrm', 'dead'),
  'lrm-start': service('pve-ha-lrm', 'running'),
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
  'firmware-tool-missing': (world, body) => {
    nodeOf(world, body).lacksFirmwareTool = body.on !== false
  },
  'peers-refuse': (world, body) => {
    nodeOf(world, body).refusesPeers = body.on !== false
  },
  'corosync-write': writeCorosync,
  'corosync-write-alone': repairCorosync,
  // Sets a node's local corosync.conf. Without `text`, it reverts to the cluster's file.
  'corosync-file-set': (world, body) => {
    nodeOf(world, body).corosyncFile = stringField(body, 'text')
  },
  'network-reload-fail': (world, body) => (nodeOf(world, body).networkReloadFails = true),
  'repositories-away': (world, body) => {
    nodeOf(world, body).isOffline = body.on !== false
  },
  'upgrade-fail': (world, body) => {
    nodeOf(world, body).upgradeFails =
      stringField(body, 'words') ?? 'E: Sub-process /usr/bin/dpkg returned an error code (1)'
  },
  'packages-upgrade': (world, body) => installUpdates(nodeOf(world, body)),
  'guest-updates-enable': (world, body) => {
    const nodes = body.node === undefined ? world.nodes.values() : [nodeOf(world, body)]
    for (const node of nodes) node.guestUpdates = body.on !== false
  },
  'guest-set': setGuest,
  'guest-power-off-inside': (world, body) => powerOffFromInside(world, guestOf(world, body)),
  'snapshot-add': (world, body) => addSnapshot(world, guestOf(world, body), body),
  'task-start': startTask,
  'task-kill': killTask,
  'cfs-lock-take': (world, body) => world.heldLocks.add(stringField(body, 'lock') ?? ''),
  'cfs-lock-release': (world, body) => world.heldLocks.delete(stringField(body, 'lock') ?? ''),
  // Ceph with six OSDs: a `status` such as HEALTH_WARN, `check` and `message` of a failing check, and `up`, the number
  // of running OSDs.
  'ceph-set': (world, body) => {
    const check = stringField(body, 'check')
    const health =
      (['HEALTH_WARN', 'HEALTH_ERR'] as const).find((one) => one === stringField(body, 'status')) ?? 'HEALTH_OK'
    const given = {
      health,
      checks: check === undefined ? [] : [check],
      osds: 6,
      osdsUp: numberField(body, 'up') ?? 6,
    } as const
    world.cephCluster = makeCeph(given, [...world.nodes.keys()], stringField(body, 'message'))
  },
  'guest-cleanup-wait': (world, body) => holdFlock(world, guestOf(world, body), numberField(body, 'seconds') ?? 30),
  'guest-lock-file-hold': (world, body) =>
    holdFlock(
      world,
      guestOf(world, body),
      numberField(body, 'seconds') ?? 3600,
      stringField(body, 'command') ?? 'flock',
    ),
  'certificate-renew': renewCertificate,
  'token-revoke': revokeToken,
  'acl-clear': clearAcl,
}
