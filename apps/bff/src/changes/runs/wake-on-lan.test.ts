import { expect, test } from 'vitest'
import { wakeDestinationsOf } from './wake-on-lan.ts'

const networks = [
  { address: '127.0.0.1', netmask: '255.0.0.0', internal: true },
  { address: '192.0.2.70', netmask: '255.255.255.192', internal: false },
  { address: '2001:db8::7', netmask: 'ffff:ffff:ffff:ffff::', internal: false },
]

test.each([
  ['192.0.2.65', ['192.0.2.127:9', '192.0.2.65:8006']],
  ['192.0.2.10', ['192.0.2.10:8006']],
  ['127.0.0.1', ['127.0.0.1:8006']],
  ['pve.example.org', ['pve.example.org:8006']],
])('a packet for %s is only broadcast in its own subnet', (host, expected) => {
  const destinations = wakeDestinationsOf({ host, port: 8006 }, networks)
  expect(destinations.map((to) => `${to.host}:${to.port}`)).toEqual(expected)
})
