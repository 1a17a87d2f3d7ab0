import * as z from 'zod'
import { block, defineRunbook, type Runbook } from '../define-runbook.ts'
import { networkInterface, node as nodeField, number, ports as portsField, text, toggle } from '../form/fields.ts'
import { say, type RunKey } from '../say.ts'
import { bondMode, cidr, cidr6, comment, gateway, gateway6, mtu, nodeOf, withSettings } from './inputs.ts'
import {
  applyNext,
  findInterface,
  networkPermission,
  onlineCheck,
  readNetwork,
  saveStep,
  settingsChecks,
  type NetworkReadings,
  type Settings,
} from './readings.ts'

/** The name of a new interface, and its settings. */
type NewInterface = { name: string; type: string; to: Settings }

/** Creates an interface of one type. Like all network changes in PVE, it stays pending until it is applied. */
function creating<Input extends { node: string }>(given: {
  id: string
  input: z.ZodType<Input>
  form: RunKey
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
      const online = onlineCheck(input.node, readings)
      if (!readings.online) return [online]
      const taken = findInterface(made.name, readings) !== null
      return [
        online,
        ...(taken ? [block('name', say('network.taken', { name: made.name }))] : []),
        ...(made.name.length > 15 ? [block('name', say('network.too-long', { name: made.name }))] : []),
        ...settingsChecks(made, readings),
      ]
    },
    steps: (input) => [saveStep({ ...make(input), node: input.node, from: null })],
    impact: () => ({ downtime: 'none', data: 'none', says: say('network.waits') }),
    permissions: [networkPermission],
    next: ({ node }) => applyNext(node),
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
      form: /^[A-Za-z][A-Za-z0-9_]+$/,
      label: 'network.name',
      rule: say('network.name-rule'),
      suggest: () => 'vmbr1',
    }),
    ports: portsField({ node: nodeOf, label: 'network.ports', help: 'network.ports-why' }).default([]),
    vlanAware: toggle({ label: 'network.vlan-aware', help: 'network.vlan-aware-why' }).default(false),
    ...addresses,
    ...others,
  }),
  make: ({ node: _node, name, ports, vlanAware, ...rest }) => ({
    name,
    type: 'bridge',
    to: withSettings({ autostart: '1' }, { bridge_ports: ports, bridge_vlan_aware: vlanAware, ...rest }),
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
      form: /^bond\d{1,4}$/,
      label: 'network.name',
      rule: say('network.bond-rule'),
      suggest: () => 'bond0',
    }),
    ports: portsField({ node: nodeOf, label: 'network.slaves', help: 'network.slaves-why' }),
    mode: bondMode(),
    ...addresses,
    ...others,
  }),
  make: ({ node: _node, name, ports, mode, ...rest }) => ({
    name,
    type: 'bond',
    to: withSettings({ autostart: '1' }, { slaves: ports, bond_mode: mode, ...rest }),
  }),
})

export const networkVlan = creating({
  id: 'network-vlan',
  form: 'network.vlan-form',
  input: z.object({
    node: nodeField({ given: true }),
    device: networkInterface({ node: nodeOf, label: 'network.device', help: 'network.device-why' }),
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
      to: withSettings({ autostart: '1', 'vlan-raw-device': device }, rest),
    }
  },
})
