import type { RunCheck } from '@steward/contracts'
import { getOwnProperty, dependentInterfaces } from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook, listChecks, noImpact, ok, warn } from '../define-runbook.ts'
import type { FormContext } from '../form/field-types.ts'
import { networkInterface, node as nodeField, ports as portsField, toggle } from '../form/fields.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { corosyncAddressChecks } from '../shared/node/corosync-addresses.ts'
import { bondMode, cidr, cidr6, comment, gateway, gateway6, mtu, chosenNode, mergeInterfaceSettings } from './inputs.ts'
import {
  suggestNetworkApply,
  findInterface,
  networkPermission,
  nodeOnlineCheck,
  readNetwork,
  removeInterface,
  saveInterfaceStep,
  interfaceSettingsChecks,
  connectionCheck,
  writeInterface,
  type NetworkReadings,
  type InterfaceSettings,
} from '../shared/node/network.ts'

/** The form has the interface's settings under their API names, together with its `type`. */
const is =
  (...types: readonly string[]) =>
  ({ config }: FormContext) =>
    types.includes(config?.['type'] ?? '')
const stands = (key: string) => ({ current: (config: InterfaceSettings) => config[key] ?? '' })

const Input = z.object({
  node: nodeField({ given: true }),
  name: networkInterface({ node: chosenNode, given: true, label: 'network.name' }),
  ports: portsField({
    node: chosenNode,
    label: 'network.ports',
    help: 'network.ports-why',
    shown: is('bridge', 'bond'),
    current: (config) => config['bridge_ports'] ?? config['slaves'] ?? '',
  })
    .nullable()
    .optional(),
  mode: bondMode({ shown: is('bond'), current: (config) => config['bond_mode'] ?? 'balance-rr' }).optional(),
  vlanAware: toggle({
    label: 'network.vlan-aware',
    help: 'network.vlan-aware-why',
    shown: is('bridge'),
    current: (config) => config['bridge_vlan_aware'] === '1',
  }).optional(),
  cidr: cidr(stands('cidr')).nullable().optional(),
  gateway: gateway(stands('gateway')).nullable().optional(),
  cidr6: cidr6(stands('cidr6')).nullable().optional(),
  gateway6: gateway6(stands('gateway6')).nullable().optional(),
  mtu: mtu(stands('mtu')).nullable().optional(),
  comments: comment(stands('comments')).nullable().optional(),
})
type Input = z.infer<typeof Input>

export const isEditableInterfaceType = (type: string): boolean =>
  ['bridge', 'bond', 'vlan', 'eth', 'alias'].includes(type)

/** The interface after the change; settings that are left out are kept. */
function wantedOf(
  { node: _node, name, ports, mode, vlanAware, ...rest }: Input,
  readings: NetworkReadings,
): InterfaceSettings {
  const now = findInterface(name, readings)
  const getsAddress = (['cidr', 'cidr6'] as const).some((key) => rest[key] && now?.settings[key] === undefined)
  return mergeInterfaceSettings(now?.settings ?? {}, {
    // The installer's network cards have no `auto` line, without which their address is never set.
    ...(getsAddress && { autostart: '1' }),
    [now?.type === 'bond' ? 'slaves' : 'bridge_ports']: ports,
    bond_mode: mode,
    bridge_vlan_aware: vlanAware,
    ...(vlanAware === false && { bridge_vids: null }),
    ...rest,
  })
}

/** Changes ports, addresses or options of an existing interface. */
export const networkEdit = defineRunbook<Input, NetworkReadings>({
  id: 'network-edit',
  input: Input,
  form: { title: 'network.edit-form' },
  read: ({ node }, pve) => readNetwork(node, pve),
  title: ({ node, name }) => say('network.edit-title', { node, name }),
  checks(input, readings) {
    const { node, name } = input
    const now = findInterface(name, readings)
    const to = wantedOf(input, readings)
    if (!readings.online) return [nodeOnlineCheck(node, readings)]
    if (now === null) return [block('name', say('network.missing', { name }))]
    if (!isEditableInterfaceType(now.type)) return [block('type', say('network.not-ours', { name, type: now.type }))]
    return listChecks(
      nodeOnlineCheck(node, readings),
      // PVE would replace DHCP by "manual", and the address would be lost.
      now.automatic && to['cidr'] === undefined && block('dhcp', say('network.dhcp', { name })),
      now.automatic6 && to['cidr6'] === undefined && warn('auto6', say('network.automatic6', { name })),
      interfaceSettingsChecks({ name, type: now.type, to }, readings),
      corosyncAddressChecks({ node, name, had: [now.settings['cidr'], now.settings['cidr6']], to }, readings),
      connectionCheck(node, [name], readings),
    )
  },
  steps(input, readings) {
    const { node, name } = input
    const now = findInterface(name, readings)
    return now
      ? [saveInterfaceStep({ node, name, type: now.type, from: now.settings, to: wantedOf(input, readings) })]
      : []
  },
  impact: () => ({ ...noImpact, says: say('network.waits') }),
  permissions: [networkPermission],
  next: ({ node }) => suggestNetworkApply(node),
})

const RemoveInput = z.object({ node: nodeField(), name: networkInterface({ node: chosenNode }) })
type Removing = z.infer<typeof RemoveInput>

export const networkRemove = defineRunbook<Removing, NetworkReadings>({
  id: 'network-remove',
  input: RemoveInput,
  read: ({ node }, pve) => readNetwork(node, pve),
  title: ({ node, name }) => say('network.remove-title', { node, name }),
  checks(input, readings) {
    if (!readings.online) return [nodeOnlineCheck(input.node, readings)]
    return [
      nodeOnlineCheck(input.node, readings),
      ...removeInterfaceChecks(input, readings),
      ...connectionCheck(input.node, [input.name], readings),
    ]
  },
  steps: (input, readings) => [removeInterfaceStep(input, readings)],
  impact: () => ({ ...noImpact, says: say('network.waits') }),
  permissions: [networkPermission],
  next: ({ node }) => suggestNetworkApply(node),
})

export function removeInterfaceChecks({ node, name }: Removing, readings: NetworkReadings): RunCheck[] {
  const now = findInterface(name, readings)
  if (now === null) return [block('name', say('network.missing', { name }))]
  if (!isEditableInterfaceType(now.type)) return [block('type', say('network.not-ours', { name, type: now.type }))]
  const users = dependentInterfaces(name, readings.interfaces).map((iface) => iface.name)
  const guests = getOwnProperty(readings.guests, name) ?? []
  return listChecks(
    corosyncAddressChecks({ node, name, had: [now.settings['cidr'], now.settings['cidr6']], to: {} }, readings),
    users.length > 0 && block('users', say('network.in-use', { name, users: users.join(', ') })),
    now.type === 'bridge' &&
      (guests.length > 0
        ? warn('guests', say('network.guests', { name, count: guests.length, names: abbreviateNames(guests) }))
        : ok('guests', say('network.no-guests', { name }))),
  )
}

export const abbreviateNames = (names: readonly string[]): string =>
  names.length > 8 ? `${names.slice(0, 8).join(', ')} …` : names.join(', ')

export function removeInterfaceStep({ node, name }: Removing, readings: NetworkReadings): Step {
  const now = findInterface(name, readings)
  const back = { node, name, type: now?.type ?? 'eth', from: null, to: now?.settings ?? {} }
  return {
    id: 'remove',
    title: say('network.remove-step', { name }),
    act: removeInterface(node, name),
    isAlreadyDone: async (pve) => findInterface(name, await pve.node.network(node)) === null,
    verify: async (pve) =>
      findInterface(name, await pve.node.network(node)) === null ? null : say('network.not-saved', { name }),
    undo: {
      says: say('network.undo', { name }),
      act: () => writeInterface(back),
      verify: async (pve) =>
        findInterface(name, await pve.node.network(node)) === null ? say('network.not-saved', { name }) : null,
    },
  }
}
