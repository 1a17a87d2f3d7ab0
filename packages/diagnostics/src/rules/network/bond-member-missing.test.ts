import { expect, test } from 'vitest'
import type { NetworkInterface } from '../../engine/rule-input.ts'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { networkCardRow, networkInputs } from '../../testing/network.ts'
import { bondMemberMissing } from './bond-member-missing.ts'

const of = (slaves: string | undefined): NetworkInterface => ({ iface: 'bond0', type: 'bond', active: 1, slaves })

test('accepts a bond with all its cards', () => {
  expect(
    subjectsOf(bondMemberMissing, networkInputs([networkCardRow('eno1'), networkCardRow('eno2'), of('eno1 eno2')])),
  ).toEqual([])
})

test('reports a card that is missing from PVE’s list, or only exists in the configuration', () => {
  expect(paramsOf(bondMemberMissing, networkInputs([networkCardRow('eno1'), of('eno1 enp9s0')]))).toMatchObject({
    node: 'alder',
    iface: 'bond0',
    missing: 'enp9s0',
  })
  const configured = networkCardRow('eno2', { exists: undefined, active: undefined })
  expect(subjectsOf(bondMemberMissing, networkInputs([configured, of('eno2')]))).toEqual(['node/alder/bond0'])
  expect(
    subjectsOf(bondMemberMissing, networkInputs([networkCardRow('eno2', { exists: 0, active: 0 }), of('eno2')])),
  ).toHaveLength(1)
})

test('accepts a card without a cable, and one that is up', () => {
  expect(
    subjectsOf(bondMemberMissing, networkInputs([networkCardRow('eno1', { active: undefined }), of('eno1')])),
  ).toEqual([])
  expect(
    subjectsOf(bondMemberMissing, networkInputs([networkCardRow('eth0', { exists: undefined }), of('eth0')])),
  ).toEqual([])
})

test('ignores interfaces that are not physical cards', () => {
  expect(subjectsOf(bondMemberMissing, networkInputs([of('bond1 eno1.100 vxlan7 tap100i0')]))).toEqual([])
})

test('reports nothing for empty and missing lists', () => {
  for (const ports of ['none', '', undefined])
    expect(subjectsOf(bondMemberMissing, networkInputs([of(ports)]))).toEqual([])
})

test.each(['nic1', 'if1'])('reports a missing card with the pinned name %s', (name) => {
  expect(subjectsOf(bondMemberMissing, networkInputs([networkCardRow('nic0'), of(`nic0 ${name}`)]))).toHaveLength(1)
})
