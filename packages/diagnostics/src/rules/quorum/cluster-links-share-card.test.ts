import { expect, test } from 'vitest'
import type { PveConfigNode, NetworkInterface } from '../../engine/rule-input.ts'
import { paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { bridgeRow, networkCardRow, networkInputs } from '../../testing/network.ts'
import { clusterLinksShareCard } from './cluster-links-share-card.ts'

const member = (more: Partial<PveConfigNode> = {}): PveConfigNode => ({
  node: 'alder',
  ring0_addr: '192.0.2.1',
  ring1_addr: '198.51.100.1',
  ...more,
})
const facts = (interfaces: NetworkInterface[], row: PveConfigNode = member()) => ({
  ...networkInputs(interfaces),
  clusterNodes: testReading([row]),
})
const lan = bridgeRow('vmbr0', 'eno1')
const vlan = (iface: string, more: Partial<NetworkInterface> = {}): NetworkInterface => ({
  iface,
  type: 'vlan',
  active: 1,
  address: '198.51.100.1',
  ...more,
})

test('accepts two cards, and a second link on a bond of two cards', () => {
  const second = networkCardRow('eno2', { method: 'static', address: '198.51.100.1' })
  expect(subjectsOf(clusterLinksShareCard, facts([networkCardRow('eno1'), second, lan]))).toEqual([])
  const bond = [
    { iface: 'bond0', type: 'bond', active: 1, slaves: 'eno1 eno2' },
    bridgeRow('vmbr0', 'bond0'),
    vlan('vmbr0.50'),
  ]
  expect(subjectsOf(clusterLinksShareCard, facts([networkCardRow('eno1'), networkCardRow('eno2'), ...bond]))).toEqual(
    [],
  )
})

test('reports a VLAN on the bridge of the first link, because it uses the same cable', () => {
  const found = facts([networkCardRow('eno1'), lan, vlan('vmbr0.50')])
  expect(paramsOf(clusterLinksShareCard, found)).toMatchObject({
    node: 'alder',
    card: 'eno1',
    addresses: '192.0.2.1, 198.51.100.1',
  })
  const named = facts([networkCardRow('eno1'), lan, vlan('ring', { 'vlan-raw-device': 'eno1' })])
  expect(subjectsOf(clusterLinksShareCard, named)).toEqual(['node/alder/links'])
})

test('ignores a single link, and addresses that no interface has', () => {
  expect(
    subjectsOf(clusterLinksShareCard, facts([networkCardRow('eno1'), lan], member({ ring1_addr: undefined }))),
  ).toEqual([])
  expect(subjectsOf(clusterLinksShareCard, facts([networkCardRow('eno1'), lan]))).toEqual([])
  expect(
    subjectsOf(clusterLinksShareCard, facts([networkCardRow('eno1'), lan, vlan('vmbr0.50')], member({ node: 'x' }))),
  ).toEqual([])
})

test('reports nothing for a bridge that contains itself', () => {
  const circle = [bridgeRow('vmbr0', 'vmbr1'), bridgeRow('vmbr1', 'vmbr0', { address: '198.51.100.1' })]
  expect(subjectsOf(clusterLinksShareCard, facts(circle))).toEqual([])
})
