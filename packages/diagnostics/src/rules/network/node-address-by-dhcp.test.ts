import { expect, test } from 'vitest'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { bridgeRow, networkCardRow, networkInputs } from '../../testing/network.ts'
import { nodeAddressByDhcp } from './node-address-by-dhcp.ts'

const leased = bridgeRow('vmbr0', 'eno1', { method: 'dhcp', address: undefined })

test('accepts a static address', () => {
  expect(subjectsOf(nodeAddressByDhcp, networkInputs([networkCardRow('eno1'), bridgeRow('vmbr0', 'eno1')]))).toEqual([])
})

test('reports a bridge with DHCP', () => {
  expect(paramsOf(nodeAddressByDhcp, networkInputs([networkCardRow('eno1'), leased]))).toMatchObject({
    node: 'alder',
    iface: 'vmbr0',
  })
})

test('ignores DHCP on other interfaces than the one with the static address', () => {
  const own = bridgeRow('vmbr0', 'eno1', { gateway: '192.0.2.254' })
  expect(subjectsOf(nodeAddressByDhcp, networkInputs([own, bridgeRow('vmbr1', 'eno2', { method: 'dhcp' })]))).toEqual(
    [],
  )
  expect(subjectsOf(nodeAddressByDhcp, networkInputs([own, leased], null, { address: null }))).toEqual([])
})

test('reports nothing for missing interfaces and values', () => {
  expect(subjectsOf(nodeAddressByDhcp, networkInputs([]))).toEqual([])
  expect(subjectsOf(nodeAddressByDhcp, networkInputs([{ iface: 'vmbr0', type: 'bridge' }]))).toEqual([])
})
