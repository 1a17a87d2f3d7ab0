import { expect, test } from 'vitest'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { bridgeRow, networkCardRow, networkInputs } from '../../testing/network.ts'
import { interfaceInactive } from './interface-inactive.ts'

const down = (more = {}) => bridgeRow('vmbr1', 'eno1', { active: undefined, autostart: 1, ...more })

test('accepts interfaces that are up, or not started at boot', () => {
  expect(subjectsOf(interfaceInactive, networkInputs([bridgeRow('vmbr0', 'eno1', { autostart: 1 })]))).toEqual([])
  expect(
    subjectsOf(interfaceInactive, networkInputs([down({ autostart: 0 }), down({ autostart: undefined })])),
  ).toEqual([])
})

test('reports a bridge, bond or VLAN that should be up', () => {
  expect(paramsOf(interfaceInactive, networkInputs([down()]))).toMatchObject({
    node: 'alder',
    iface: 'vmbr1',
    type: 'bridge',
  })
  for (const type of ['bond', 'vlan', 'OVSBridge'])
    expect(subjectsOf(interfaceInactive, networkInputs([down({ type, active: 0 })]))).toEqual(['node/alder/vmbr1'])
})

test('ignores cards without a cable, aliases and unknown types', () => {
  expect(
    subjectsOf(interfaceInactive, networkInputs([networkCardRow('eno2', { active: undefined, autostart: 1 })])),
  ).toEqual([])
  for (const type of ['alias', 'unknown'])
    expect(subjectsOf(interfaceInactive, networkInputs([down({ type })]))).toEqual([])
})

test('ignores interfaces with pending changes, which have their own rule', () => {
  expect(subjectsOf(interfaceInactive, networkInputs([down()], '+auto vmbr1\n+iface vmbr1 inet manual\n'))).toEqual([])
  expect(subjectsOf(interfaceInactive, networkInputs([down()], '+auto vmbr10\n'))).toHaveLength(1)
})

test('reports nothing for missing interfaces and offline nodes', () => {
  expect(subjectsOf(interfaceInactive, networkInputs([]))).toEqual([])
  expect(subjectsOf(interfaceInactive, networkInputs([down()], null, { state: 'offline' }))).toEqual([])
})
