import { expect, test } from 'vitest'
import type { NetworkInterface } from '../../engine/rule-input.ts'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { networkCardRow, networkInputs } from '../../testing/network.ts'
import { bridgePortMissing } from './bridge-port-missing.ts'

const of = (bridge_ports: string | undefined): NetworkInterface => ({
  iface: 'bridge0',
  type: 'bridge',
  active: 1,
  bridge_ports,
})

test('accepts a bridge with all its cards', () => {
  expect(
    subjectsOf(bridgePortMissing, networkInputs([networkCardRow('eno1'), networkCardRow('eno2'), of('eno1 eno2')])),
  ).toEqual([])
})

test('reports a card that is missing from PVE’s list, or only exists in the configuration', () => {
  expect(paramsOf(bridgePortMissing, networkInputs([networkCardRow('eno1'), of('eno1 enp9s0')]))).toMatchObject({
    node: 'alder',
    iface: 'bridge0',
    missing: 'enp9s0',
  })
  const configured = networkCardRow('eno2', { exists: undefined, active: undefined })
  expect(subjectsOf(bridgePortMissing, networkInputs([configured, of('eno2')]))).toEqual(['node/alder/bridge0'])
  expect(
    subjectsOf(bridgePortMissing, networkInputs([networkCardRow('eno2', { exists: 0, active: 0 }), of('eno2')])),
  ).toHaveLength(1)
})

test('accepts a card without a cable, and one that is up', () => {
  expect(
    subjectsOf(bridgePortMissing, networkInputs([networkCardRow('eno1', { active: undefined }), of('eno1')])),
  ).toEqual([])
  expect(
    subjectsOf(bridgePortMissing, networkInputs([networkCardRow('eth0', { exists: undefined }), of('eth0')])),
  ).toEqual([])
})

test('ignores interfaces that are not physical cards', () => {
  expect(subjectsOf(bridgePortMissing, networkInputs([of('bond1 eno1.100 vxlan7 tap100i0')]))).toEqual([])
})

test('reports nothing for empty and missing lists', () => {
  for (const ports of ['none', '', undefined])
    expect(subjectsOf(bridgePortMissing, networkInputs([of(ports)]))).toEqual([])
})
