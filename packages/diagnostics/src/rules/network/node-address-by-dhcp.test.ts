import { expect, test } from 'vitest'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { bridge, card, network } from '../../testing/network.ts'
import { nodeAddressByDhcp } from './node-address-by-dhcp.ts'

const leased = bridge('vmbr0', 'eno1', { method: 'dhcp', address: undefined })

test('accepts a static address', () => {
  expect(subjectsOf(nodeAddressByDhcp, network([card('eno1'), bridge('vmbr0', 'eno1')]))).toEqual([])
})

test('reports a bridge with DHCP', () => {
  expect(paramsOf(nodeAddressByDhcp, network([card('eno1'), leased]))).toMatchObject({ node: 'alder', iface: 'vmbr0' })
})

test('ignores DHCP on other interfaces than the one with the static address', () => {
  const own = bridge('vmbr0', 'eno1', { gateway: '192.0.2.254' })
  expect(subjectsOf(nodeAddressByDhcp, network([own, bridge('vmbr1', 'eno2', { method: 'dhcp' })]))).toEqual([])
  expect(subjectsOf(nodeAddressByDhcp, network([own, leased], null, { address: null }))).toEqual([])
})

test('handles missing interfaces and values', () => {
  expect(subjectsOf(nodeAddressByDhcp, network([]))).toEqual([])
  expect(subjectsOf(nodeAddressByDhcp, network([{ iface: 'vmbr0', type: 'bridge' }]))).toEqual([])
})
