import { expect, test } from 'vitest'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { bridgeRow, networkCardRow, networkInputs } from '../../testing/network.ts'
import { defaultGatewayTwice } from './default-gateway-twice.ts'

const gate = (iface: string, gateway?: string) => bridgeRow(iface, '', { gateway })

test('accepts one gateway, or none', () => {
  expect(subjectsOf(defaultGatewayTwice, networkInputs([gate('vmbr0', '192.0.2.254'), gate('vmbr1')]))).toEqual([])
  expect(subjectsOf(defaultGatewayTwice, networkInputs([networkCardRow('eno1')]))).toEqual([])
})

test('reports two gateways', () => {
  const interfaces = [gate('vmbr0', '192.0.2.254'), gate('vmbr1', '198.51.100.1')]
  expect(paramsOf(defaultGatewayTwice, networkInputs(interfaces))).toMatchObject({
    node: 'alder',
    gateways: 'vmbr0: 192.0.2.254, vmbr1: 198.51.100.1',
  })
})

test('reports nothing for an empty gateway and missing interfaces', () => {
  expect(subjectsOf(defaultGatewayTwice, networkInputs([gate('vmbr0', '192.0.2.254'), gate('vmbr1', '')]))).toEqual([])
  expect(subjectsOf(defaultGatewayTwice, networkInputs([]))).toEqual([])
})
