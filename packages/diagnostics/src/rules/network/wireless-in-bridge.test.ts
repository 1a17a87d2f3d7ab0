import { expect, test } from 'vitest'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { bridgeRow, networkCardRow, networkInputs } from '../../testing/network.ts'
import { wirelessInBridge } from './wireless-in-bridge.ts'

test('accepts wired ports, and a wireless card outside of bridges', () => {
  const interfaces = [networkCardRow('eno1'), networkCardRow('wlp3s0'), bridgeRow('vmbr0', 'eno1')]
  expect(subjectsOf(wirelessInBridge, networkInputs(interfaces))).toEqual([])
})

test('reports a wireless card as a port', () => {
  expect(paramsOf(wirelessInBridge, networkInputs([bridgeRow('vmbr0', 'eno1 wlp3s0')]))).toMatchObject({
    node: 'alder',
    iface: 'vmbr0',
    ports: 'wlp3s0',
  })
})

test('reports nothing for missing ports, "none", and a bond with such a name', () => {
  expect(subjectsOf(wirelessInBridge, networkInputs([bridgeRow('vmbr0', 'none'), bridgeRow('vmbr1', '')]))).toEqual([])
  expect(subjectsOf(wirelessInBridge, networkInputs([{ iface: 'vmbr0', type: 'bridge' }]))).toEqual([])
})
