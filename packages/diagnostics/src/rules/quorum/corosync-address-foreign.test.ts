import { expect, test } from 'vitest'
import type { NetworkInterface } from '../../engine/rule-input.ts'
import { keyedTestReadings, findingsOf, quorum, testReading } from '../../testing/inputs.ts'
import { bridgeRow } from '../../testing/network.ts'
import { corosyncAddressForeign } from './corosync-address-foreign.ts'

const own = bridgeRow('vmbr0', 'eno1', { method: 'static', cidr: '10.0.0.7/24', cidr6: 'fd00::7/64' })
const found = (address: string, { quorate = false, card = own }: { quorate?: boolean; card?: NetworkInterface } = {}) =>
  findingsOf(corosyncAddressForeign, {
    quorum: testReading(quorum({ views: [{ node: 'alder', quorate, online: ['alder'], readAt: 1, notAsked: null }] })),
    clusterNodes: testReading([{ node: 'alder', ring0_addr: address }]),
    nodeNetwork: keyedTestReadings({ alder: { interfaces: [card], changes: null } }),
  }).map(({ params }) => params)

test('names an address that a disconnected node does not have, IPv4 or IPv6', () => {
  expect(found('10.0.0.169')).toEqual([{ node: 'alder', address: '10.0.0.169' }])
  expect(found('fd00::8')).toEqual([{ node: 'alder', address: 'fd00::8' }])
})

test('is silent for its own addresses, for names, with DHCP, and while the node is connected', () => {
  for (const address of ['10.0.0.7', 'fd00:0::7', 'alder.home.arpa']) expect(found(address)).toEqual([])
  expect(found('10.0.0.169', { card: { ...own, method: 'dhcp' } })).toEqual([])
  expect(found('10.0.0.169', { quorate: true })).toEqual([])
})
