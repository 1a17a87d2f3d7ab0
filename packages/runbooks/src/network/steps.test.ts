import { testWrite } from '../testing/writes.ts'
import { planIn, testChecks } from '../testing/tables.ts'
import { testUndo } from '../testing/step-tables.ts'
import type { Situation } from '../testing/situation.ts'
import { nic, printed } from '../testing/samples.ts'
import { expect, test } from 'vitest'

const uplink = [nic('eno1', 'eth'), nic('vmbr0', 'bridge', { bridge_ports: 'eno1', cidr: '192.0.2.1/24' })]
const network = (bridge: object | null, changes: string | null = null): Situation => ({
  'node.network': {
    interfaces: [...uplink, ...(bridge ? [nic('vmbr1', 'bridge', bridge)] : [])],
    changes,
    address: '192.0.2.1',
    guests: {},
  },
})
const input = { node: 'alder', name: 'vmbr1' }
const path = '/nodes/alder/network'
const cidr = '198.51.100.1/24'

testWrite(
  'network-bridge',
  'save',
  { input, ...network(null) },
  {
    sends: `POST ${path} iface=vmbr1 type=bridge autostart=1`,
    done: network({ autostart: 1 }),
    undo: `DELETE ${path}/vmbr1`,
  },
)
for (const [id, step, edit] of [
  ['network-edit', 'save', { ...input, mtu: null }],
  ['network-put-back', 'vmbr1', { node: 'alder', lines: { 'vmbr1.mtu': null } }],
] as const)
  testWrite(
    id,
    step,
    { input: edit, ...network({ cidr, mtu: 9000 }) },
    {
      sends: `PUT ${path}/vmbr1 type=bridge cidr=${cidr} delete=mtu`,
      done: network({ cidr }),
      notDone: { 'the address is lost': network({}) },
      undo: `PUT ${path}/vmbr1 type=bridge cidr=${cidr} mtu=9000`,
      laterEdit: network({ cidr: '198.51.100.2/24' }),
    },
  )
testWrite(
  'network-remove',
  'remove',
  { input, ...network({ cidr }) },
  {
    sends: `DELETE ${path}/vmbr1`,
    done: network(null),
    undo: `POST ${path} iface=vmbr1 type=bridge cidr=${cidr}`,
  },
)
testChecks('network-put-back', { input: { node: 'alder', lines: { 'vmbr1.type': null } }, ...network({}) }, [
  ['a network card would be removed', { input: { lines: { 'eno1.type': null } } }, 'put-back.left'],
  ['a port is in use', { input: { lines: { 'vmbr1.bridge_ports': 'eno1' } } }, 'network.port-used'],
])

const [former, next] = ['a'.repeat(64), 'b'.repeat(64)]
const timer = (state: string, current = next): Situation => ({
  'node.runCommand': printed(`state ${state}\nfile ${current}`),
})
const diff = (lines: string) => `--- a\n+++ b\n@@ -1,1 +1,2 @@\n${lines}\n`
const jumbo = { autostart: 1, mtu: 9000 }
const pending = network(jumbo, diff(' iface vmbr1 inet manual\n+\tmtu 9000'))
const apply: Situation = { input: { node: 'alder' }, ...pending, ...timer('none', former) }

testWrite('network-discard', 'discard', apply, { sends: `DELETE ${path}`, done: network({}) })
testWrite('network-apply', 'hold', apply, {
  sends: `alder: interfaces-hold ${former} 90`,
  done: timer(`waiting ${former} 90`, former),
  notDone: { 'the timer has another file': timer(`waiting ${next} 90`), 'it has ended': timer(`kept ${former}`) },
  undo: `alder: interfaces-keep ${former}`,
})
testWrite('network-apply', 'apply', apply, {
  sends: `PUT ${path}`,
  done: { ...network(jumbo), ...timer(`waiting ${former} 60`) },
  notDone: { 'the changes were discarded': network({}), 'the bridge is down': network({ ...jumbo, active: 0 }) },
  undo: `alder: interfaces-return ${former}`,
})
testWrite('network-apply', 'keep', apply, {
  sends: `alder: interfaces-keep ${former}`,
  done: { ...network(jumbo), ...timer(`kept ${former}`) },
  notDone: {
    'the timer runs': timer(`waiting ${former} 60`),
    'the timer cannot be read': { 'node.runCommand': null },
    'another change was kept': { ...network({}), ...timer(`kept ${next}`) },
  },
})
testUndo('network-apply', 'apply', apply, [
  ['the node is still reloading', timer(`returning ${former}`, former), 'is undone'],
  ['the change has cut off SSH', { ...network(jumbo), 'node.runCommand': null }, 'is undone'],
])

test.each([
  ['a port below the node’s address', ' iface eno1 inet manual\n+\tmtu 9000'],
  ['an interface that the diff does not name', ' \tbridge-fd 0\n+\tmtu 9000'],
  ['the interface that had the node’s address', ' iface vmbr1 inet static\n-\taddress 192.0.2.1/24'],
])('a change of %s asks to type the node’s name', async (_, lines) => {
  expect((await planIn('network-apply', { ...apply, ...network({}, diff(lines)) })).plan.confirm).toBe('alder')
})
