import type { RunCheck } from '@steward/contracts'
import { interfaceSettingKeys, parseNodeInterface, type NodeInterface, type StoredSettings } from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook, listChecks, noImpact, warn } from '../define-runbook.ts'
import { node as nodeField } from '../form/fields.ts'
import { isEditableInterfaceType, removeInterfaceChecks, removeInterfaceStep } from '../network/change.ts'
import { withEdits } from '../resource/entries.ts'
import {
  suggestNetworkApply,
  connectionCheck,
  findInterface,
  networkPermission,
  nodeOnlineCheck,
  readNetwork,
  saveInterfaceStep,
  interfaceSettingsChecks,
  type NetworkReadings,
} from '../shared/node/network.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { changedAgainChecks, revertInputShape, unrevertableChecks, type SettingLines } from '../shared/revert-input.ts'

/** Keys are an interface with a setting, such as `vmbr0.cidr`. */
const Input = z.object({ node: nodeField(), ...revertInputShape(/^\w[\w.:-]{0,30}\.[\w-]{1,40}$/) })
type Input = z.infer<typeof Input>
/** null: the interface does not exist. */
export type InterfaceEdit = { name: string; from: NodeInterface | null; to: NodeInterface | null }

/** Gives a node's interfaces their former settings. Like all network changes, they stay pending until they are applied. */
export const networkRevert = defineRunbook<Input, NetworkReadings>({
  id: 'network-put-back',
  input: Input,
  read: ({ node }, pve) => readNetwork(node, pve),
  title: ({ node }) => say('put-back.title-network', { node }),
  checks: (input, readings) =>
    listChecks(nodeOnlineCheck(input.node, readings), readings.online && checksOf(input, readings)),
  steps: (input, readings) =>
    interfaceChanges(input.lines, readings).map((change) => interfaceChangeStep(input.node, change, readings)),
  impact: () => ({ ...noImpact, says: say('network.waits') }),
  permissions: [networkPermission],
  next: ({ node }) => suggestNetworkApply(node),
})

/** The settings of all interfaces, with the keys of this runbook's input. */
export const linesOfNetwork = (interfaces: readonly NodeInterface[]): StoredSettings =>
  Object.fromEntries(
    interfaces.flatMap(({ name, type, settings, automatic, automatic6 }) => {
      const methods = {
        method: automatic ? 'dhcp' : settings['cidr'] ? 'static' : 'manual',
        method6: automatic6 ? 'auto' : settings['cidr6'] ? 'static' : 'manual',
      }
      return Object.entries({ type, ...settings, ...methods }).map(([key, value]) => [`${name}.${key}`, value])
    }),
  )

/** The name may have a dot itself: `eno1.100.cidr`. */
const nameIn = (key: string) => key.slice(0, key.lastIndexOf('.'))
const settingIn = (key: string) => key.slice(key.lastIndexOf('.') + 1)
export const interfaceNamesIn = (lines: SettingLines): string[] => [...new Set(Object.keys(lines).map(nameIn))]

export const isAddressMethodKey = (key: string): boolean => /\.method6?$/.test(key)
const isSent = (key: string) => settingIn(key) === 'type' || interfaceSettingKeys.includes(settingIn(key))
/** PVE derives these settings from the others, or gives them to each new bridge and bond. */
const derived = /^(address6?|netmask6?|bridge_stp|bridge_fd|bond_miimon)$/

/** Whether the interface will get its address in the former way. PVE derives that way from the address. */
function hasMethod(key: string, line: string | null, change: InterfaceEdit): boolean {
  const six = key.endsWith('6')
  const staysAutomatic = isSame(change) && change.from?.[six ? 'automatic6' : 'automatic']
  if (staysAutomatic) return line === 'dhcp' || line === 'auto'
  return line === null || line === (change.to?.settings[six ? 'cidr6' : 'cidr'] ? 'static' : 'manual')
}

function changeOf(name: string, lines: SettingLines, readings: NetworkReadings): InterfaceEdit | null {
  const from = findInterface(name, readings)
  const own = Object.entries(lines).flatMap(([key, line]) => (nameIn(key) === name ? [[settingIn(key), line]] : []))
  const { type, ...settings } = withEdits(
    { ...from?.settings, ...(from && { type: from.type }) },
    Object.fromEntries(own),
  )
  const to = type === undefined ? null : parseNodeInterface({ ...settings, iface: name, type })
  // Network cards come and go with the hardware, and PVE's API cannot change the type of an interface.
  const types = [...new Set([from?.type, to?.type])]
  const isPossible =
    from && to ? types.length === 1 && isEditableInterfaceType(to.type) : /^(bridge|bond|vlan)$/.test(types.join(''))
  return isPossible ? { name, from, to } : null
}

const isSame = ({ from, to }: InterfaceEdit) => JSON.stringify(from?.settings) === JSON.stringify(to?.settings)
const layers = ['eth', 'bond', 'vlan', 'bridge']
const losesSomething = ({ from, to }: InterfaceEdit) =>
  from !== null &&
  (from.ports.some((port) => !to?.ports.includes(port)) ||
    ['cidr', 'gateway', 'cidr6', 'gateway6'].some((key) => key in from.settings && !to?.settings[key]))

/** PVE refuses a port or a gateway that another interface still has, and a port that does not exist yet. */
function turnOf(change: InterfaceEdit): number {
  const layer = layers.indexOf((change.to ?? change.from)?.type ?? '')
  return change.to === null ? -20 - layer : losesSomething(change) && !gainsNewPort(change) ? -10 - layer : layer
}
const gainsNewPort = ({ from, to }: InterfaceEdit) => to?.ports.some((port) => !from?.ports.includes(port)) ?? false

export const interfaceChanges = (lines: SettingLines, readings: NetworkReadings): InterfaceEdit[] =>
  interfaceNamesIn(lines)
    .flatMap((name) => changeOf(name, lines, readings) ?? [])
    .filter((change) => !isSame(change))
    .toSorted((a, b) => turnOf(a) - turnOf(b))

function checksOf({ node, lines, replaced }: Input, readings: NetworkReadings): RunCheck[] {
  const changes = interfaceChanges(lines, readings)
  const now = linesOfNetwork(readings.interfaces)
  const left = Object.entries(lines).flatMap(([key, line]) => {
    const change = changeOf(nameIn(key), lines, readings)
    if (change?.to === null || derived.test(settingIn(key))) return []
    if (isAddressMethodKey(key)) return change === null || hasMethod(key, line, change) ? [] : [key]
    return isSent(key) && (change !== null || (now[key] ?? null) === line) ? [] : [key]
  })
  const sent = Object.fromEntries(Object.entries(replaced).filter(([key]) => isSent(key)))
  const names = changes.map(({ name }) => name)
  return listChecks(
    changedAgainChecks({ lines, replaced: sent }, now),
    unrevertableChecks(left, changes.length > 0),
    left.some(isAddressMethodKey) && warn('method', say('put-back.method')),
    interfaceChangeChecks(node, changes, readings),
    changes.flatMap((change) => automaticChecks(change, lines)),
    connectionCheck(node, names, readings),
  )
}

/** PVE saves each interface without a fixed address as "manual" (pve-manager: PVE/API2/Network.pm). */
function automaticChecks({ name, from, to }: InterfaceEdit, lines: SettingLines): RunCheck[] {
  if (to === null) return []
  const dhcp = from?.automatic ? 'network.dhcp' : lines[`${name}.method`] === 'dhcp' && 'put-back.had-dhcp'
  return listChecks(
    dhcp && to.settings['cidr'] === undefined && block(`dhcp-${name}`, say(dhcp, { name })),
    from?.automatic6 &&
      to.settings['cidr6'] === undefined &&
      warn(`auto6-${name}`, say('network.automatic6', { name })),
  )
}

/** Checks each change against the interfaces that the earlier ones have left, as PVE does. */
export function interfaceChangeChecks(
  node: string,
  changes: readonly InterfaceEdit[],
  readings: NetworkReadings,
): RunCheck[] {
  let { interfaces } = readings
  const checks = changes.flatMap(({ name, to }) => {
    const then = { ...readings, interfaces }
    interfaces = [...interfaces.filter((iface) => iface.name !== name), ...(to ? [to] : [])]
    const own = to
      ? interfaceSettingsChecks({ name, type: to.type, to: to.settings }, then)
      : // A bridge may name a port that is gone until its own turn comes.
        removeInterfaceChecks(
          { node, name },
          { ...then, interfaces: then.interfaces.filter((iface) => iface.name === name || !isChanged(iface)) },
        )
    return own.map((check) => (check.id === 'pending' ? check : { ...check, id: `${check.id}-${name}` }))
  })
  function isChanged(iface: NodeInterface) {
    return changes.some(({ name }) => name === iface.name)
  }
  return [...new Map(checks.map((check) => [check.id, check])).values()]
}

export const interfaceChangeStep = (
  node: string,
  { name, from, to }: InterfaceEdit,
  readings: NetworkReadings,
): Step => ({
  ...(to
    ? saveInterfaceStep({ node, name, type: to.type, from: from?.settings ?? null, to: to.settings })
    : removeInterfaceStep({ node, name }, readings)),
  id: name,
})
