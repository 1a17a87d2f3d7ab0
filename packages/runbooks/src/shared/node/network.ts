import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import {
  hasAddress,
  isWireless,
  dependentInterfaces,
  interfaceWithDependencies,
  type NodeInterface,
} from '@steward/pve-format'
import { pveshAct, type PveAct } from '../../acts.ts'
import { block, listChecks, inform, ok, warn, type RequiredPrivilege, type NextRun } from '../../define-runbook.ts'
import { nodeAclPath } from '../../permissions.ts'
import type { NetworkNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import { readCorosyncAddresses } from './corosync-addresses.ts'

export type NetworkReadings = NetworkNow & {
  online: boolean
  /** The node's addresses in corosync.conf; null if they are not known. */
  corosync?: readonly string[] | null
}
export type InterfaceSettings = Readonly<Record<string, string>>

export async function readNetwork(node: string, pve: PveReader): Promise<NetworkReadings> {
  const online = (await pve.cluster.nodes()).some((candidate) => candidate.name === node && candidate.isMember)
  if (!online) return { online, interfaces: [], changes: null, address: null, guests: {} }
  const network = await pve.node.network(node)
  return { ...network, online, corosync: await readCorosyncAddresses(node, network.address, pve) }
}

export const findInterface = (name: string, { interfaces }: Pick<NetworkNow, 'interfaces'>): NodeInterface | null =>
  interfaces.find((iface) => iface.name === name) ?? null

export const nodeOnlineCheck = (node: string, { online }: NetworkReadings): RunCheck =>
  online ? ok('node', say('node-power.online', { node })) : block('node', say('node-power.away', { node }))

/** Interfaces that the connection to the node depends on: the one with its address, and all below it. */
export function connectionInterfaces({ interfaces, address }: NetworkNow): string[] {
  const holder = interfaces.find((iface) => address !== null && hasAddress(iface, address))
  const found = holder ?? interfaces.find(({ settings }) => settings['gateway'] !== undefined)
  return found ? interfaceWithDependencies(found.name, interfaces) : []
}

/**
 * Warns about a change to the interfaces that Steward's connection uses. A wrong one can only be reverted at the node's
 * console.
 */
export function connectionCheck(node: string, names: readonly string[], readings: NetworkNow): RunCheck[] {
  const touched = connectionInterfaces(readings).filter((name) => names.includes(name))
  if (touched.length === 0) return []
  const params = { node, names: touched.join(', '), address: readings.address ?? '' }
  return [warn('way', say('network.way', params))]
}

export const networkPermission: RequiredPrivilege<{ node: string }> = {
  privilege: 'Sys.Modify',
  on: nodeAclPath,
  beforeReading: true,
}

export const suggestNetworkApply = (node: string): NextRun[] => [
  { runbook: 'network-apply', input: { node }, title: say('network.apply-title', { node }) },
]

const addressKeys = ['cidr', 'gateway', 'cidr6', 'gateway6']

export type InterfaceWrite = {
  node: string
  name: string
  type: string
  /** null: the interface is new. */ from: InterfaceSettings | null
  to: InterfaceSettings
}

/**
 * The call that sets an interface. PVE removes the address of an interface if the call names none, and keeps every
 * other option unless it is listed for deletion (pve-manager: PVE/API2/Network.pm, update_network).
 */
export function writeInterface({ node, name, type, from, to }: InterfaceWrite): PveAct {
  const set = Object.entries(to).filter(([key, value]) => addressKeys.includes(key) || from?.[key] !== value)
  const gone = Object.keys(from ?? {}).filter((key) => to[key] === undefined)
  return pveshAct(from ? 'PUT /nodes/{node}/network/{iface}' : 'POST /nodes/{node}/network', {
    path: { node, iface: name },
    node,
    parameters: {
      ...(from === null && { iface: name }),
      type,
      ...Object.fromEntries(set),
      ...(gone.length > 0 && { delete: gone.join(',') }),
    },
  })
}

export const removeInterface = (node: string, name: string): PveAct =>
  pveshAct('DELETE /nodes/{node}/network/{iface}', { path: { node, iface: name } })

export const reloadNetwork = (node: string): PveAct =>
  pveshAct('PUT /nodes/{node}/network', { path: { node }, task: { types: ['srvreload'], id: 'networking' } })

/** PVE sorts lists of ports. */
const sameText = (a: string | undefined, b: string | undefined) =>
  a === b || (a !== undefined && b !== undefined && a.split(' ').toSorted().join() === b.split(' ').toSorted().join())

/** Ignores options that PVE adds by itself. */
const standsAs = (now: NodeInterface | null, { from, to }: Pick<InterfaceWrite, 'from' | 'to'>): boolean =>
  now !== null && [...Object.keys(to), ...Object.keys(from ?? {})].every((key) => sameText(now.settings[key], to[key]))

/** The step that saves an interface as a pending change. */
export function saveInterfaceStep(write: InterfaceWrite): Step {
  const { node, name, from, to } = write
  const now = async (pve: PveReader) => findInterface(name, await pve.node.network(node))
  const keys = [...new Set([...Object.keys(from ?? {}), ...Object.keys(to)])]
  const back = from === null ? null : { ...write, from: to, to: from }
  return {
    id: 'save',
    title: say(from === null ? 'network.create-step' : 'network.edit-step', { name }),
    act: writeInterface(write),
    change: keys.flatMap((key) =>
      sameText(from?.[key], to[key]) ? [] : [{ what: key, from: from?.[key] ?? null, to: to[key] ?? null }],
    ),
    isAlreadyDone: async (pve) => standsAs(await now(pve), write),
    guard: async (pve) => {
      const found = await now(pve)
      const isAsRead = back === null ? found === null : standsAs(found, back)
      return isAsRead ? null : say('network.changed', { name })
    },
    verify: async (pve) => (standsAs(await now(pve), write) ? null : say('network.not-saved', { name })),
    undo: {
      says: say('network.undo', { name }),
      act: () => (back === null ? removeInterface(node, name) : writeInterface(back)),
      verify: async (pve) => {
        const found = await now(pve)
        const isBack = back === null ? found === null : standsAs(found, back)
        return isBack ? null : say('network.not-saved', { name })
      },
      // The call replaces the whole interface.
      overwrites: {
        now: async (pve) => ({ ...(await now(pve))?.settings }),
        wrote: to,
        back: () => from ?? {},
      },
    },
  }
}

/** Why an interface cannot be a port of a bridge or a bond; null if it can. */
export function whyNotAPort(
  port: string,
  of: string,
  interfaces: readonly NodeInterface[],
): TranslatableMessage | null {
  const found = interfaces.find((iface) => iface.name === port)
  const user = dependentInterfaces(port, interfaces).find((iface) => iface.name !== of && iface.ports.includes(port))
  if (isWireless(port)) return say('network.wireless', { port })
  if (user) return say('network.port-used', { port, name: user.name })
  if (!found && !port.includes('.')) return say('network.port-missing', { port })
  const address = found?.settings['cidr'] ?? found?.settings['cidr6']
  return address === undefined ? null : say('network.port-address', { port, address })
}

/** Problems with the new settings of an interface; PVE also refuses them, except for the wireless card. */
export function interfaceSettingsChecks(
  { name, type, to }: Pick<InterfaceWrite, 'name' | 'type' | 'to'>,
  readings: NetworkReadings,
): RunCheck[] {
  const { interfaces } = readings
  const ports = (to['bridge_ports'] ?? to['slaves'] ?? '').split(' ').filter(Boolean)
  const twice = interfaces.find(
    (iface) => iface.name !== name && to['gateway'] !== undefined && iface.settings['gateway'] !== undefined,
  )
  const isBridged =
    to['cidr'] !== undefined && dependentInterfaces(name, interfaces).some((iface) => iface.ports.includes(name))
  return listChecks(
    ports.flatMap((port) => {
      const says = whyNotAPort(port, name, interfaces)
      return says === null ? [] : [block(`port-${port}`, says, 'input')]
    }),
    type === 'bond' && ports.length === 0 && block('ports', say('network.no-slaves')),
    twice && block('gateway', say('network.gateway-twice', { name: twice.name })),
    isBridged && block('bridged', say('network.bridged', { name })),
    readings.changes !== null && inform('pending', say('network.others-wait')),
  )
}
