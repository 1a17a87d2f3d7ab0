import { expect, test } from 'vitest'
import { malformedValues, stopped, template, vmInputs } from '../../testing/guests.ts'
import { paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { bridgeRow, networkCardRow, networkInputs } from '../../testing/network.ts'
import { vlanTagOnUnawareBridge as rule } from './vlan-tag-on-unaware-bridge.ts'

const { nodeNetwork } = networkInputs([
  networkCardRow('eno1'),
  bridgeRow('vmbr0', 'eno1'),
  bridgeRow('vmbr1', 'none'),
  bridgeRow('vmbr2', '', { bridge_vlan_aware: 1 }),
  { iface: 'vmbr3', type: 'OVSBridge' },
])
const of = (net0: string, more = {}) => ({ ...vmInputs({ net0 }, { ...stopped, ...more }), nodeNetwork })
const on = (name: string, rest = ',tag=20') => `virtio=BC:24:11:00:00:01,bridge=${name}${rest}`

test('accepts bridges with a port, VLAN-aware ones, Open vSwitch, and cards without a tag', () => {
  for (const name of ['vmbr0', 'vmbr2', 'vmbr3']) expect(subjectsOf(rule, of(on(name)))).toEqual([])
  expect(subjectsOf(rule, of(on('vmbr1', '')))).toEqual([])
})

test('reports a tag on a bridge that has no port and is not VLAN aware', () => {
  expect(paramsOf(rule, of(on('vmbr1')))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    node: 'alder',
    bridges: 'vmbr1',
  })
})

test('ignores running guests, templates and missing bridges', () => {
  expect(subjectsOf(rule, of(on('vmbr1'), { state: 'running' }))).toEqual([])
  expect(subjectsOf(rule, of(on('vmbr1'), template))).toEqual([])
  expect(subjectsOf(rule, of(on('vmbr9')))).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const tag of malformedValues) expect(subjectsOf(rule, of(on('vmbr1', `,tag=${tag}`)))).toEqual([])
})

test('reports a tag on a VNet unless it is VLAN aware', () => {
  const vnets = testReading([{ vnet: 'dmz' }, { vnet: 'trunk', vlanaware: 1 }])
  expect(paramsOf(rule, { ...of(on('dmz')), vnets })).toMatchObject({ bridges: 'dmz' })
  expect(subjectsOf(rule, { ...of(on('trunk')), vnets })).toEqual([])
})
