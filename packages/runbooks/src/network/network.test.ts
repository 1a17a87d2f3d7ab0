import { parseNodeInterface, type NetworkInterface } from '@steward/pve-format'
import { expect, test } from 'vitest'
import { outputLookupFor } from '../engine/record.ts'
import type { NetworkNow } from '../pve-reader.ts'
import { linesOfNetwork, networkRevert } from '../revert/network.ts'
import { networkApply } from './apply.ts'
import { networkEdit, networkRemove } from './change.ts'
import { networkBridge, networkVlan } from './create.ts'
import { revertCommands } from './revert-commands.ts'

const usual: NetworkInterface[] = [
  { iface: 'enp2s0', type: 'eth', exists: 1, active: 1 },
  { iface: 'enp3s0', type: 'eth', exists: 1 },
  { iface: 'wlp4s0', type: 'eth', exists: 1 },
  {
    iface: 'vmbr0',
    type: 'bridge',
    active: 1,
    autostart: 1,
    method: 'static',
    cidr: '192.0.2.11/24',
    gateway: '192.0.2.1',
    bridge_ports: 'enp2s0',
  },
]
const network = (more: Partial<NetworkNow> = {}, rows = usual) => ({
  interfaces: rows.map(parseNodeInterface),
  changes: null,
  address: '192.0.2.11',
  guests: {},
  online: true,
  self: false,
  ...more,
})
const node = 'alder'
const against = (checks: readonly { id: string; level: string }[]) =>
  checks.flatMap(({ id, level }) => (level === 'ok' ? [] : [`${level} ${id}`]))

test('a new bridge accepts only suitable ports, and no second gateway', () => {
  const judge = (input: object) =>
    against(networkBridge.checks(networkBridge.input.parse({ node, name: 'vmbr1', ...input }), network()))
  expect(judge({ ports: ['enp3s0'] })).toEqual([])
  expect(judge({ ports: ['wlp4s0'] })).toEqual(['block port-wlp4s0'])
  expect(judge({ ports: ['enp2s0'] })).toEqual(['block port-enp2s0'])
  expect(judge({ cidr: '198.51.100.1/24', gateway: '198.51.100.254' })).toEqual(['block gateway'])
  expect(judge({ name: 'vmbr0' })).toEqual(['block name'])
})

test('an interface keeps its address when it is edited, which PVE would drop', () => {
  const [step] = networkEdit.steps(
    { node, name: 'vmbr0', ports: ['enp2s0', 'enp3s0'] },
    network(),
    outputLookupFor({ steps: [] }),
  )
  expect(step?.act).toMatchObject({
    method: 'PUT',
    parameters: {
      type: 'bridge',
      bridge_ports: 'enp2s0 enp3s0',
      cidr: '192.0.2.11/24',
      gateway: '192.0.2.1',
    },
  })
  expect(against(networkEdit.checks({ node, name: 'vmbr0', ports: [] }, network()))).toEqual(['warning way'])
})

test('editing an interface does not lose its DHCP setting', () => {
  const rows = [{ iface: 'vmbr0', type: 'bridge', method: 'dhcp', bridge_ports: 'enp2s0' }, ...usual.slice(0, 3)]
  const judge = (input: object) =>
    against(networkEdit.checks({ node, name: 'vmbr0', ...input }, network({ address: null }, rows)))
  expect(judge({ vlanAware: true })).toEqual(['block dhcp'])
  expect(judge({ cidr: '192.0.2.11/24' })).toEqual([])
})

test('a bridge that other interfaces use cannot be removed, and its guests are named', () => {
  const rows = [...usual, { iface: 'vmbr1', type: 'bridge' }, { iface: 'vmbr1.20', type: 'vlan' }]
  const judge = (name: string) =>
    against(networkRemove.checks({ node, name }, network({ guests: { vmbr1: ['web'] } }, rows)))
  expect(judge('vmbr1')).toEqual(['block users', 'warning guests'])
  expect(judge('vmbr1.20')).toEqual([])
})

test('a VLAN on a card with a long name gets a short name', () => {
  const nameOn = (device: string) => networkVlan.title({ node, device, tag: 20 }, null).params?.['name']
  expect(nameOn('enp2s0')).toBe('enp2s0.20')
  expect(nameOn('enx00e04c680001')).toBe('vlan20')
})

const diff = (hunk: string) =>
  `--- /etc/network/interfaces\t2026\n+++ /etc/network/interfaces.new\t2026\n@@ -9,8 +14,15 @@\n${hunk}`

test('the commands to revert a change are PVE’s own calls with the former settings', () => {
  const changes = diff(` iface vmbr0 inet static
-\taddress 192.0.2.11/24
+\taddress 192.0.2.12/24
 \tgateway 192.0.2.1
-\tbridge-ports enp2s0
+\tbridge-ports enp3s0
+
+auto vmbr1
+iface vmbr1 inet manual
+\tbridge-ports enp2s0
`)
  const rows = usual.map((row) =>
    row.iface === 'vmbr0' ? { ...row, cidr: '192.0.2.12/24', bridge_ports: 'enp3s0' } : row,
  )
  const now = network({ changes }, [...rows, { iface: 'vmbr1', type: 'bridge', bridge_ports: 'enp2s0' }])
  expect(revertCommands(node, now)).toEqual([
    'pvesh delete /nodes/alder/network/vmbr1',
    'pvesh set /nodes/alder/network/vmbr0 --type bridge --gateway 192.0.2.1 --cidr 192.0.2.11/24 --bridge_ports enp2s0',
    'pvesh set /nodes/alder/network',
  ])
  expect(against(networkApply.checks({ node }, now))).toEqual(['warning way'])
  expect(networkApply.confirm?.({ node }, now)).toBe(node)
})

test('if the diff does not show which interface the lines belong to, the file is edited', () => {
  const changes = diff(' \tbridge-fd 0\n-\tmtu 1500\n+\tmtu 9000\n')
  expect(revertCommands(node, network({ changes }))[0]).toBe('nano /etc/network/interfaces')
})

test('a change that does not affect the connection to the node needs no typed confirmation', () => {
  const changes = diff('+auto vmbr1\n+iface vmbr1 inet manual\n+\tbridge-ports none\n')
  const now = network({ changes }, [...usual, { iface: 'vmbr1', type: 'bridge' }])
  expect(against(networkApply.checks({ node }, now))).toEqual([])
  expect(networkApply.confirm?.({ node }, now)).toBeNull()
})

test('an automatic address is neither reverted to none nor lost without a warning', () => {
  const judge = (lines: Record<string, string | null>, rows = usual) =>
    against(networkRevert.checks({ node, lines, replaced: {} }, network({}, rows)))
  const bridge = { iface: 'vmbr0', type: 'bridge', bridge_ports: 'enp2s0' }
  const marked = linesOfNetwork([parseNodeInterface({ ...bridge, method: 'dhcp' })])
  expect(judge({ ...marked, 'vmbr0.cidr': null, 'vmbr0.gateway': null })).toContain('block dhcp-vmbr0')
  const comment = { 'vmbr0.comments': 'house' }
  expect(judge(comment, [...usual.slice(0, 3), { ...bridge, method: 'dhcp' }])).toContain('block dhcp-vmbr0')
  expect(judge(comment, [...usual.slice(0, 3), { ...bridge, method6: 'auto' }])).toContain('warning auto6-vmbr0')
  // It has a fixed address by now, which this version knows nothing about.
  expect(judge({ 'vmbr0.method': 'manual' })).toEqual(['block left', 'warning method'])
  expect(judge({ 'vmbr0.method': 'static' })).toEqual(['block same'])
  expect(judge(comment).join()).not.toMatch(/dhcp|auto6/)
})
