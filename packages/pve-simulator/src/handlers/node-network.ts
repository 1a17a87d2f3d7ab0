import { scheduleMembershipUpdate } from '../cluster/membership.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { badParamsError, serverError } from '../protocol/errors.ts'
import {
  managementNetworkCards,
  renderInterfacesFile,
  sortInFileOrder,
  liveInterfaces,
  splitInterfaceList,
  portKeys,
  portsOf,
  interfacesShownByApi,
  unifiedDiff,
} from '../world/interfaces.ts'
import type { Node, Interface } from '../world/node.ts'
import type { World } from '../world/world.ts'
import { localVnets } from './sdn.ts'

const isBridge = ({ type }: Interface) => type === 'bridge' || type === 'OVSBridge'

/**
 * Lists a node's interfaces. Any user may call this, but only sees bridges that they may audit or use (pve-manager:
 * PVE/API2/Network.pm, index).
 */
function list(call: ApiCall): Interface[] {
  if (call.node.networkChanges !== undefined) call.beside.changes = call.node.networkChanges
  const type = call.text('type')
  const rows = interfacesShownByApi(call.node).filter(
    (row) =>
      (type === undefined ||
        type === 'include_sdn' ||
        row.type === type ||
        (/^any(_local)?_bridge$/.test(type) && isBridge(row))) &&
      (!isBridge(row) || call.may(`/sdn/zones/localnetwork/${String(row.iface)}`, 'SDN.Audit', 'SDN.Use')),
  )
  return ['any_bridge', 'include_sdn', 'vnet'].includes(type ?? '') ? [...rows, ...localVnets(call)] : rows
}

function needRow(call: ApiCall): Interface {
  const row = interfacesShownByApi(call.node).find(({ iface }) => iface === call.text('iface'))
  if (!row) throw badParamsError({ iface: 'interface does not exist' })
  return row
}

/** Checks that PVE makes before it writes anything. */
function refuseDuplicates(call: ApiCall): void {
  const others = interfacesShownByApi(call.node).filter(({ iface }) => iface !== call.text('iface'))
  for (const [key, what] of [
    ['gateway', 'Default gateway'],
    ['gateway6', 'Default ipv6 gateway'],
  ] as const) {
    const other = call.text(key) === undefined ? undefined : others.find((row) => row[key] !== undefined)
    if (other) throw badParamsError({ [key]: `${what} already exists on interface '${String(other.iface)}'.` })
  }
  const key = portKeys.find((name) => call.list(name).length > 0)
  const wanted = new Set(portKeys.flatMap((name) => call.list(name)))
  for (const other of others) {
    const port = portsOf(other).find((candidate) => wanted.has(candidate))
    if (key !== undefined && port !== undefined)
      throw badParamsError({ [key]: `${port} is already used on interface '${String(other.iface)}'.` })
  }
}

const own = new Set(['node', 'delete', 'iface', 'address', 'netmask'])

/**
 * PVE keeps options that are not sent. But an interface without an address in the call always becomes `manual`
 * (update_network).
 */
function merged(call: ApiCall, before: Interface): Interface {
  const row: Interface = { ...before }
  for (const key of call.list('delete')) {
    delete row[key]
    if (key === 'cidr') for (const part of ['address', 'netmask']) delete row[part]
    if (key === 'cidr6') for (const part of ['address6', 'netmask6']) delete row[part]
  }
  for (const [key, value] of Object.entries(call.params))
    if (!own.has(key))
      row[key] = typeof value === 'boolean' || typeof value === 'number' ? Number(value) : String(value)
  for (const family of ['', '6']) {
    const cidr = call.text(`cidr${family}`)
    const [address, netmask] = cidr?.split('/') ?? []
    row[`method${family}`] = address === undefined ? 'manual' : 'static'
    if (address !== undefined && netmask !== undefined)
      Object.assign(row, { [`address${family}`]: address, [`netmask${family}`]: netmask })
  }
  return { ...row, iface: call.needed('iface'), families: row.method6 === 'static' ? ['inet', 'inet6'] : ['inet'] }
}

/** Normalizes an interface as PVE does when it reads its own file back. */
function reread(row: Interface): Interface {
  if (row.type === 'bridge') {
    const { bridge_vids: vids = '2-4094', ...rest } = row
    return {
      bridge_fd: '0',
      bridge_stp: 'off',
      ...rest,
      bridge_ports: splitInterfaceList(row.bridge_ports).toSorted().join(' '),
      ...(row.bridge_vlan_aware !== undefined && { bridge_vlan_aware: 1, bridge_vids: vids }),
    }
  }
  if (row.type === 'bond')
    return {
      bond_mode: 'balance-rr',
      bond_miimon: '100',
      ...row,
      slaves: splitInterfaceList(row.slaves).toSorted().join(' '),
    }
  const [, device, tag] = /^(\S+)\.(\d+)$/.exec(String(row.iface)) ?? []
  return row.type === 'vlan' && device !== undefined && tag !== undefined
    ? { ...row, 'vlan-raw-device': device, 'vlan-id': tag }
    : row
}

/**
 * Throws if the interfaces break a rule of the file format (pve-common: src/PVE/Network/Interfaces.pm,
 * __write_etc_network_interfaces).
 */
function refuseUnsound(rows: readonly Interface[]): void {
  const find = (name: string) => rows.find(({ iface }) => iface === name)
  for (const row of rows) {
    const name = String(row.iface)
    for (const port of row.type === 'bond' ? splitInterfaceList(row.slaves) : []) {
      const slave = find(port)
      if (!slave) throw serverError(`bond '${name}' - unable to find slave '${port}'`)
      if (slave.type !== 'eth' && slave.type !== 'bond')
        throw serverError(
          `bond '${name}' - wrong interface type on slave '${port}' ('${String(slave.type)}' != 'eth or bond')`,
        )
    }
    const device = row.type === 'vlan' ? String(row['vlan-raw-device']) : undefined
    if (device !== undefined && !find(device)) throw serverError(`vlan '${name}' - unable to find parent '${device}'`)
    for (const port of row.type === 'bridge' ? splitInterfaceList(row.bridge_ports) : []) {
      if (!find(port) && !/\.\d+$/.test(port))
        throw serverError(`bridge '${name}' - unable to find bridge port '${port}'`)
      if (find(port)?.method === 'static' || find(port)?.method6 === 'static')
        throw serverError(`iface ${port} - ip address can't be set on interface if bridged in ${name}`)
    }
  }
}

/** Writes interfaces.new, which has no effect yet. */
function stage({ node, world }: Pick<ApiCall, 'node' | 'world'>, rows: readonly Interface[]): null {
  refuseUnsound(rows)
  const before = renderInterfacesFile(
    liveInterfaces(node).filter(({ priority }) => priority !== undefined),
    node.networkByPve,
  )
  // `lo` comes first.
  node.stagedNetwork = sortInFileOrder(rows).map((row, at) => ({ ...reread(row), priority: at + 3 }))
  const diff = unifiedDiff(before, renderInterfacesFile(node.stagedNetwork, true))
  const time = new Date(world.now()).toISOString().replace('T', ' ').replace('Z', '000000 +0000')
  node.networkChanges =
    diff === null
      ? undefined
      : `--- /etc/network/interfaces\t${time}\n+++ /etc/network/interfaces.new\t${time}\n${diff}\n`
  return null
}

function add(call: ApiCall): null {
  const rows = interfacesShownByApi(call.node)
  if (rows.some(({ iface }) => iface === call.text('iface')))
    throw badParamsError({ iface: 'interface already exists' })
  refuseDuplicates(call)
  return stage(call, [...rows, merged(call, {})])
}

function change(call: ApiCall): null {
  const row = needRow(call)
  refuseDuplicates(call)
  return stage(
    call,
    interfacesShownByApi(call.node).map((iface) => (iface === row ? merged(call, row) : iface)),
  )
}

function remove(call: ApiCall): null {
  const row = needRow(call)
  const others = interfacesShownByApi(call.node).filter((iface) => iface !== row)
  // The network card itself still exists.
  const card: Interface = {
    iface: row.iface ?? '',
    type: 'eth',
    exists: 1,
    method: 'manual',
    method6: 'manual',
    families: ['inet'],
  }
  return stage(call, row.type === 'eth' ? [...others, card] : others)
}

function discard({ node }: ApiCall): null {
  node.networkChanges = undefined
  node.stagedNetwork = []
  return null
}

function apply(call: ApiCall): string {
  const { world, node } = call
  return world.tasks.start(
    { node: node.name, type: 'srvreload', id: 'networking', authid: call.authid },
    async (worker) => {
      await worker.sleep(3)
      if (node.stagedNetwork.length === 0) return void (node.networkChanges = undefined)
      const [before, rows] = [liveInterfaces(node), node.stagedNetwork]
      const cables = managementNetworkCards(node)
      discard(call)
      node.networkByPve = true
      setLive(world, node, rows, { before, cables })
      if (!node.networkReloadFails) return
      node.networkReloadFails = false
      throw new Error("command 'ifreload -a' failed: exit code 1")
    },
  )
}

/**
 * Applies interfaces to a node. If its address loses its network card, the node can only be repaired at its local
 * console.
 */
function setLive(
  world: World,
  node: Node,
  rows: readonly Interface[],
  { before, cables }: { before: Interface[]; cables: readonly string[] },
): void {
  // ifreload only brings up interfaces with `auto`, and those that they need.
  const isUp = (row: Interface): boolean =>
    Number(row.autostart) === 1 ||
    rows.some(
      (above) =>
        above !== row &&
        [...portsOf(above), above['vlan-raw-device'], String(above.iface).split('.')[0]].includes(row.iface) &&
        isUp(above),
    )
  node.network = rows.map(({ active: _active, ...row }) => (isUp(row) ? { ...row, active: 1 } : row))
  if (cables.length === 0 || managementNetworkCards(node).some((card) => cables.includes(card))) return
  node.networkBefore = before
  node.cutOff = true
  node.lostAt = world.now()
  scheduleMembershipUpdate(world)
  world.onNodeChange(node)
}

/** Restores the network as an administrator would at the node's local console. */
export function restoreNetwork(world: World, node: Node): void {
  node.network = node.networkBefore ?? node.network
  node.cutOff = false
  scheduleMembershipUpdate(world)
  world.onNodeChange(node)
}

/**
 * Rolls the network back, because the node's timer has fired or a user has requested it. This also works on a node that
 * is cut off.
 */
export function rollBackNetwork(world: World, node: Node): void {
  const held = node.heldNetwork
  if (held?.state !== 'waiting') return
  held.state = 'returned'
  node.networkByPve = held.byPve
  node.networkBefore = held.before
  restoreNetwork(world, node)
}

/** Stages a network change as if it had been made in PVE but not applied. `set` holds options under their API names. */
export function stageInterface(world: World, node: Node, iface: string, set: Interface): void {
  const rows = interfacesShownByApi(node)
  const before = rows.find((row) => row.iface === iface) ?? {
    iface,
    method: 'manual',
    method6: 'manual',
    families: ['inet'],
  }
  stage({ node, world }, [...rows.filter((row) => row !== before), { ...before, ...set }])
}

/** Plugs in a network card: PVE lists it, but it is in no file. */
export function plugInNetworkCard(node: Node, iface: string): void {
  const card: Interface = { iface, type: 'eth', exists: 1, method: 'manual', method6: 'manual', families: ['inet'] }
  liveInterfaces(node).push(card)
}

const at = '/nodes/{node}/network'

export const nodeNetworkHandlers: Handlers = {
  [`GET ${at}`]: list,
  [`POST ${at}`]: add,
  [`PUT ${at}`]: apply,
  [`DELETE ${at}`]: discard,
  [`GET ${at}/{iface}`]: (call) => {
    const { iface: _iface, ...rest } = needRow(call)
    return rest
  },
  [`PUT ${at}/{iface}`]: change,
  [`DELETE ${at}/{iface}`]: remove,
}
