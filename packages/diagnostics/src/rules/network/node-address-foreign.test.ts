import { expect, test } from 'vitest'
import { subjectsOf, testReading } from '../../testing/inputs.ts'
import { bridgeRow, networkInputs } from '../../testing/network.ts'
import { nodeAddressForeign } from './node-address-foreign.ts'

const wrong = { address: '10.0.0.99', link: '10.0.0.7', method: 'static', member: 'alder' }

test.each([
  ['the address is on no interface', {}, 1],
  ['an interface has it', { address: '10.0.0.7' }, 0],
  ['an interface has it in another spelling', { address: 'fd00:0::7' }, 0],
  ['the address is unknown', { address: null }, 0],
  ['only a host name is known', { address: 'alder.lan', link: 'alder.lan' }, 0],
  ['DHCP is used', { method: 'dhcp' }, 0],
  ['PVE does not list the interface of corosync either', { link: '10.0.1.7' }, 0],
  ['the node is not a member', { member: 'birch' }, 0],
])('if %s (%j), it finds %i problems', (_, change, count) => {
  const { address, link, method, member } = { ...wrong, ...change }
  const bridge = bridgeRow('vmbr0', 'eno1', { method, cidr: '10.0.0.7/24', cidr6: 'fd00::7/64' })
  const clusterNodes = testReading([{ node: member, ring0_addr: link }])
  const inputs = { ...networkInputs([bridge], null, { address }), clusterNodes }
  expect(subjectsOf(nodeAddressForeign, inputs)).toHaveLength(count)
})
