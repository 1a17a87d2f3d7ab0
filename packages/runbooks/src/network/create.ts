import * as z from 'zod'
import { block, defineRunbook, listChecks, noImpact, type Runbook } from '../define-runbook.ts'
import { networkInterface, node as nodeField, number, ports as portsField, text, toggle } from '../form/fields.ts'
import { say, type RunMessageKey } from '../say.ts'
import { bondMode, cidr, cidr6, comment, gateway, gateway6, mtu, chosenNode, mergeInterfaceSettings } from './inputs.ts'
import {
  suggestNetworkApply,
  findInterface,
  networkPermission,
  nodeOnlineCheck,
  readNetwork,
  saveInterfaceStep,
  interfaceSettingsChecks,
  type NetworkReadings,
  type InterfaceSettings,
} from '../shared/node/network.ts'

/** The name of a new interface, and its settings. */
type NewInterface = { name: string; type: string; to: InterfaceSettings }

/** Creates an interface of one type. Like all network changes in PVE, it stays pending until it is applied. */
function creating<Input extends { node: string }>(given: {
  id: string
  input: z.ZodType<Input>
  form: RunMessageKey
  make: (input: Input) => NewInterface
}): Runbook {
  const { id, input: schema, form, make } = given
  return defineRunbook<Input, NetworkReadings>({
    id,
    input: schema,
    form: { title: form },
    subject: ({ node }) => ({ kind: 'node', id: node }),
    read: ({ node }, pve) => readNetwork(node, pve),
    title: (input) => say('network.create-title', { node: input.node, name: make(input).name }),
    checks(input, readings) {
      const made = make(input)
      const online = nodeOnlineCheck(input.node, readings)
      if (!readings.online) return [online]
      const taken = findInterface(made.name, readings) !== null
      return listChecks(
        online,
        taken && block('name', say('network.taken', { name: made.name })),
        interfaceSettingsChecks(made, readings),
      )
    },
    steps: (input) => [saveInterfaceStep({ ...make(input), node: input.node, from: null })],
    impact: () => ({ ...noImpact, says: say('network.waits') }),
    permissions: [networkPermission],
    next: ({ node }) => suggestNetworkApply(node),
  })
}

const addresses = {
  cidr: cidr().optional(),
  gateway: gateway().optional(),
  cidr6: cidr6().optional(),
  gateway6: gateway6().optional(),
}
const others = { mtu: mtu().optional(), comments: comment().optional() }

export const networkBridge = creating({
  id: 'network-bridge',
  form: 'network.bridge-form',
  input: z.object({
    node: nodeField({ given: true }),
    name: text({
      min: 2,
      max: 10,
      pattern: /^[A-Za-z][A-Za-z0-9_]+$/,
      label: 'network.name',
      rule: say('network.name-rule'),
      suggest: () => 'vmbr1',
    }),
    ports: portsField({ node: chosenNode, label: 'network.ports', help: 'network.ports-why' }).default([]),
    vlanAware: toggle({ label: 'network.vlan-aware', help: 'network.vlan-aware-why' }).default(false),
    ...addresses,
    ...others,
  }),
  make: ({ node: _node, name, ports, vlanAware, ...rest }) => ({
    name,
    type: 'bridge',
    to: mergeInterfaceSettings({ autostart: '1' }, { bridge_ports: ports, bridge_vlan_aware: vlanAware, ...rest }),
  }),
})

export const networkBond = creating({
  id: 'network-bond',
  form: 'network.bond-form',
  input: z.object({
    node: nodeField({ given: true }),
    // PVE recognizes a bond by its name.
    name: text({
      max: 8,
      pattern: /^bond\d{1,4}$/,
      label: 'network.name',
      rule: say('network.bond-rule'),
      suggest: () => 'bond0',
    }),
    ports: portsField({ node: chosenNode, label: 'network.slaves', help: 'network.slaves-why' }),
    mode: bondMode(),
    ...addresses,
    ...others,
  }),
  make: ({ node: _node, name, ports, mode, ...rest }) => ({
    name,
    type: 'bond',
    to: mergeInterfaceSettings({ autostart: '1' }, { slaves: ports, bond_mode: mode, ...rest }),
  }),
})

export const networkVlan = creating({
  id: 'network-vlan',
  form: 'network.vlan-form',
  input: z.object({
    node: nodeField({ given: true }),
    device: networkInterface({ node: chosenNode, label: 'network.device', help: 'network.device-why' }),
    tag: number({ min: 1, max: 4094, label: 'hardware.vlan' }),
    ...addresses,
    ...others,
  }),
  make({ node: _node, device, tag, ...rest }) {
    const name = `${device}.${tag}`
    // The kernel allows 15 characters, which cards named after their MAC address already use up.
    const short = name.length > 15
    return {
      name: short ? `vlan${tag}` : name,
      type: 'vlan',
      to: mergeInterfaceSettings({ autostart: '1', 'vlan-raw-device': device }, rest),
    }
  },
})
