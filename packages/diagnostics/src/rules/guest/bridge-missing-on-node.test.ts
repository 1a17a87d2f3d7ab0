import { expect, test } from 'vitest'
import { containerInputs, malformedValues, stopped, template, vmInputs } from '../../testing/guests.ts'
import { keyedTestReadings, paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { bridgeRow, networkCardRow, networkInputs } from '../../testing/network.ts'
import { bridgeMissingOnNode as rule } from './bridge-missing-on-node.ts'

const { nodeNetwork } = networkInputs([networkCardRow('eno1'), bridgeRow('vmbr0', 'eno1')])
const of = (net0: string, more = {}) => ({ ...vmInputs({ net0 }, { ...stopped, ...more }), nodeNetwork })
const on = (name: string) => `virtio=BC:24:11:00:00:01,bridge=${name}`

test('accepts an existing bridge, including Open vSwitch', () => {
  expect(subjectsOf(rule, of(on('vmbr0')))).toEqual([])
  const open = networkInputs([{ iface: 'vmbr1', type: 'OVSBridge' }]).nodeNetwork
  expect(subjectsOf(rule, { ...of(on('vmbr1')), nodeNetwork: open })).toEqual([])
})

test('reports a missing bridge', () => {
  expect(paramsOf(rule, of(on('vmbr7')))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    node: 'alder',
    bridges: 'vmbr7',
  })
  expect(
    subjectsOf(rule, { ...containerInputs({ net0: 'name=eth0,bridge=vmbr7' }, stopped), nodeNetwork }),
  ).toHaveLength(1)
})

test('ignores SDN networks, which are not in the list', () => {
  for (const name of ['vnet1', 'lan', 'vmbrx']) expect(subjectsOf(rule, of(on(name)))).toEqual([])
})

test('ignores running guests, pending changes, templates, and nodes whose network was not read', () => {
  expect(subjectsOf(rule, of(on('vmbr7'), { state: 'running' }))).toEqual([])
  expect(subjectsOf(rule, of(on('vmbr7'), { state: 'paused' }))).toEqual([])
  expect(subjectsOf(rule, { ...of(on('vmbr7')), ...networkInputs([networkCardRow('eno1')], '+iface vmbr7') })).toEqual(
    [],
  )
  expect(subjectsOf(rule, { ...of(on('vmbr7')), nodeNetwork: keyedTestReadings({}) })).toEqual([])
  expect(subjectsOf(rule, of(on('vmbr7'), template))).toEqual([])
})

test('reports nothing for an empty list, a missing bridge and malformed values', () => {
  expect(subjectsOf(rule, { ...of(on('vmbr7')), ...networkInputs([]) })).toEqual([])
  expect(subjectsOf(rule, of('virtio=BC:24:11:00:00:01'))).toEqual([])
  for (const value of malformedValues) expect(subjectsOf(rule, of(value))).toEqual([])
})
