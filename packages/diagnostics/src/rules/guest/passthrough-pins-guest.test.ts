import { expect, test } from 'vitest'
import {
  singleNodeInputs,
  containerInputs,
  malformedValues,
  template,
  twoNodeInputs,
  vmInputs,
} from '../../testing/guests.ts'
import { node, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { passthroughPinsGuest as rule } from './passthrough-pins-guest.ts'

const of = (values: Record<string, string>, more = {}) => ({ ...vmInputs(values, more), ...twoNodeInputs })

test('accepts mapped devices, and values that are not devices of the node', () => {
  const values = { hostpci0: 'mapping=gpu,pcie=1', usb0: 'mapping=stick', usb1: 'spice', usb2: 'spice,usb3=1' }
  expect(subjectsOf(rule, of(values))).toEqual([])
})

test('reports devices of the node', () => {
  const values = { hostpci0: '0000:01:00.0,pcie=1', hostpci1: 'host=0000:02:00', usb0: 'host=1a86:55d4' }
  expect(paramsOf(rule, of(values))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    node: 'alder',
    devices: 'hostpci0, hostpci1, usb0',
  })
})

test('ignores single nodes, also next to a removed one, templates and containers', () => {
  expect(subjectsOf(rule, { ...of({ usb0: 'host=1-2' }), ...singleNodeInputs })).toEqual([])
  const ghost = testReading([node('alder'), node('gone', { ghost: true })])
  expect(subjectsOf(rule, { ...of({ usb0: 'host=1-2' }), nodes: ghost })).toEqual([])
  expect(subjectsOf(rule, of({ usb0: 'host=1-2' }, template))).toEqual([])
  expect(subjectsOf(rule, { ...containerInputs({ usb0: 'host=1-2' }), ...twoNodeInputs })).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const value of ['', ',', '=', 'host='])
    expect(subjectsOf(rule, of({ usb0: value, hostpci0: value }))).toEqual([])
  for (const value of malformedValues) expect(subjectsOf(rule, of({ usb: value }))).toEqual([])
})
