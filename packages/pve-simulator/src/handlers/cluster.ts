import { requireResolvableNode } from '../cluster/addresses.ts'
import { linkKeyOf } from '../cluster/corosync-file.ts'
import { isReinstalled } from '../cluster/standalone.ts'
import { guestIdRules, whyGuestIdIsRefused } from '../guests/guest-ids.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { serverError, badParamsError, ApiError } from '../protocol/errors.ts'
import { hash, seededHex, shuffled } from '../sim/random.ts'
import { propertiesOfOption } from '../world/datacenter-options.ts'
import { isNodeVisibleTo, type Node } from '../world/node.ts'
import { packageVersionsOf } from '../world/packages.ts'
import { isSince } from '../world/pve-versions.ts'
import type { World } from '../world/world.ts'

type Row = Record<string, unknown>

function status(call: ApiCall): Row[] {
  const { world, node } = call
  const rows = shuffled(world.knownTo(node)).map((other) => nodeStatus(node, other))
  const identity = isSince('9.3', world) && { 'cluster-id': 'simulatedclusterid23' }
  if (!inCluster(call)) return rows.map((row) => ({ ...row, ...identity }))
  const { name, version } = world.cluster ?? { name: '', version: 0 }
  return [
    {
      type: 'cluster',
      id: 'cluster',
      ...identity,
      name,
      version: node.corosyncVersion ?? version,
      nodes: rows.length,
      quorate: node.shownQuorate ? 1 : 0,
    },
    ...rows,
  ]
}

/**
 * A node's status as the responding node sees it. That node only knows the addresses of nodes that have been online
 * since it booted.
 */
function nodeStatus(viewer: Node, node: Node): Row {
  const online = node === viewer || isNodeVisibleTo(viewer, node)
  const known = online || viewer.heard.has(node.name) || viewer.bootedAt < node.lostAt
  return {
    type: 'node',
    id: `node/${node.name}`,
    name: node.name,
    nodeid: isReinstalled(viewer) ? 0 : node.id,
    level: '',
    online: online ? 1 : 0,
    local: node === viewer ? 1 : 0,
    ...(known ? { ip: node.ip } : {}),
  }
}

/** Whether the node considers itself a cluster member, which includes a removed node that does not know yet. */
const inCluster = ({ world, node }: ApiCall): boolean =>
  world.cluster !== undefined && (node.member || node.former !== undefined)

const ringsOf = (node: Node): Row => ({
  ring0_addr: node.ringIp ?? node.ip,
  ...(node.secondIp === undefined ? {} : { ring1_addr: node.secondIp }),
})

const configNodes = (call: ApiCall): Row[] =>
  inCluster(call)
    ? shuffled(call.world.knownTo(call.node)).map((node) => ({
        node: node.name,
        name: node.name,
        nodeid: String(node.id),
        quorum_votes: String(node.votes),
        ...ringsOf(node),
      }))
    : []

function totem(call: ApiCall): Row | null {
  const { world } = call
  if (!world.cluster || !inCluster(call)) return null
  return {
    cluster_name: world.cluster.name,
    config_version: String(world.cluster.sharedVersion ?? world.cluster.version),
    interface: {
      '0': { [linkKeyOf(world)]: '0' },
      ...(world.members().some((node) => node.secondIp !== undefined) ? { '1': { [linkKeyOf(world)]: '1' } } : {}),
    },
    ip_version: 'ipv4-6',
    link_mode: 'passive',
    secauth: 'on',
    token_coefficient: '125',
    version: '2',
  }
}

function joinInformation(call: ApiCall): Row {
  const { world, node } = call
  if (!world.cluster || !inCluster(call)) throw new ApiError(424, 'node is not in a cluster, no join info available!')
  const joining = world.members().find(({ keys }) => keys.startsWith('joining '))
  if (joining) throw serverError(`'/etc/pve/nodes/${joining.name}/pve-ssl.pem' does not exist!\n`)
  for (const member of world.knownTo(node)) requireResolvableNode(world, node, member.name)
  return {
    config_digest: seededHex(hash(`${world.cluster.name} ${world.cluster.version}`), 40),
    nodelist: world.knownTo(node).map((member) => ({
      name: member.name,
      nodeid: String(member.id),
      quorum_votes: String(member.votes),
      ...ringsOf(member),
      pve_addr: member.ip,
      pve_fp: world.fingerprints.get(member.name),
    })),
    preferred_node: node.name,
    totem: totem(call),
  }
}

/** The status from the local QDevice daemon. A stopped daemon looks the same as none. */
function qdevice({ world, node }: ApiCall): Row {
  const device = world.cluster?.qdevice
  if (!device || device.stoppedOn.has(node.name)) return {}
  const poll = new Date(world.now()).toISOString().slice(0, 19)
  return {
    Model: 'Net',
    'QNetd host': device.host,
    Algorithm: world.members().length % 2 === 0 ? 'Fifty-Fifty split' : 'LMS',
    'Tie-breaker': 'Node with lowest node ID',
    State: device.connected ? 'Connected' : 'Connect failed',
    'Last poll call': device.connected ? `${poll} (cast vote)` : poll,
  }
}

function clusterLog(call: ApiCall): Row[] {
  const { world } = call
  const all = call.may('/', 'Sys.Syslog')
  const entries = world.log.filter((entry) => all || entry.user === call.authid)
  return entries
    .slice(-(call.number('max') ?? 50))
    .toReversed()
    .map((entry) => ({ ...entry, uid: String(entry.uid), id: `${entry.uid}:${entry.node}` }))
}

function nextId(call: ApiCall): string {
  const { world } = call
  const wanted = call.number('vmid')
  if (wanted !== undefined) {
    const used = isSince('9.3', world) ? `guest ID ${wanted} is already in use` : `VM ${wanted} already exists`
    if (world.guests.has(wanted)) throw badParamsError({ vmid: used })
    const refusal = whyGuestIdIsRefused(world, wanted)
    if (refusal !== undefined) throw badParamsError({ vmid: `${refusal}\n` })
    return String(wanted)
  }
  const { lower, upper, unique } = guestIdRules(world)
  for (let vmid = lower; vmid < upper; vmid += 1)
    if (!world.guests.has(vmid) && !(unique && world.formerGuestIds.has(vmid))) return String(vmid)
  throw serverError(`unable to get any free VMID in range [${lower}, ${upper}]`)
}

function options(call: ApiCall): Row {
  const tags = [
    ...new Set(
      [...call.world.guests.values()]
        .filter((guest) => call.may(`/vms/${guest.vmid}`, 'VM.Audit'))
        .flatMap((guest) => String(guest.config.tags ?? '').split(/[;,\s]+/)),
    ),
  ]
  const allowed = { 'allowed-tags': tags.filter(Boolean).toSorted() }
  const set = Object.entries(call.world.options).map(([key, value]) => [
    key,
    ofProperties.has(key) ? withFlags(propertiesOfOption(call.world, key)) : value,
  ])
  if (!call.may('/', 'Sys.Audit', 'Sys.Modify'))
    return { ...Object.fromEntries(set.filter(([key]) => key === 'token-policy')), ...allowed }
  return { mac_prefix: 'BC:24:11', description: '', ...Object.fromEntries(set), ...allowed }
}

/** PVE accepts these options as strings, and returns them as objects (pve-cluster: src/PVE/DataCenterConfig.pm). */
const ofProperties = new Set([
  'crs',
  'ha',
  'migration',
  'next-id',
  'notify',
  'replication',
  'tag-style',
  'token-policy',
  'webauthn',
])

/** The switches that PVE 9.3 has added are numbers, and all other parts strings. */
const flagPart = /^(?:unique|enforce|require-.+|allow-extension-.+|disallow-.+|default-to-.+)$/
const withFlags = (parts: Readonly<Record<string, string>>): Row =>
  Object.fromEntries(Object.entries(parts).map(([name, value]) => [name, flagPart.test(name) ? Number(value) : value]))

function setOptions(call: ApiCall): null {
  if (!call.world.isWritable(call.node)) throw serverError("cfs-lock 'file-datacenter_cfg' error: no quorum!")
  for (const key of call.list('delete')) delete call.world.options[key]
  for (const [key, value] of Object.entries(call.params))
    if (key !== 'delete' && key !== 'digest') call.world.options[key] = String(value)
  return null
}

const index =
  (...names: string[]): (() => Row[]) =>
  () =>
    names.map((name) => ({ name }))

export const clusterHandlers: Handlers = {
  'GET /version': ({ world }) => versionOf(world),
  'GET /cluster/status': status,
  'GET /cluster/config': index('nodes', 'totem', 'join', 'qdevice', 'apiversion'),
  'GET /cluster/config/nodes': configNodes,
  'GET /cluster/config/totem': totem,
  'GET /cluster/config/join': joinInformation,
  'GET /cluster/config/qdevice': qdevice,
  'GET /cluster/config/apiversion': () => '1',
  'GET /cluster/log': clusterLog,
  'GET /cluster/nextid': nextId,
  'GET /cluster/options': options,
  'PUT /cluster/options': setOptions,
  'GET /cluster/bulk-action/guest': index('start', 'shutdown', 'suspend', 'migrate'),
}

export function versionOf(world: World): Row {
  if (world.older !== undefined)
    return { version: world.older, release: world.older.split('.').slice(0, 2).join('.'), repoid: 'faa83925c9641325' }
  const version = packageVersionsOf(world)['pve-manager']
  if (world.pve === '8.4') return { version, release: '8.4', repoid: '6a2d9f1c7be34d05' }
  return { version, release: version.slice(0, 3), repoid: '14a22df35955d97d' }
}
