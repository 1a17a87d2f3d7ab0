import { expect, test } from 'vitest'
import { isInSameSubnet } from './links.ts'

test.each([
  ['192.168.1.11', 24, '192.168.1.200', true],
  ['192.168.1.11', 24, '192.168.2.11', false],
  ['10.0.3.1', 22, '10.0.0.9', true],
  ['fd00:1::a', 64, 'fd00:1:0:0:ffff::1', true],
  ['fd00:1::a', 64, 'fd00:1:0:1::a', false],
  ['::ffff', 128, '0:0:0:0:0:0:0:ffff', true],
  ['fd00::1', 0, '10.0.0.1', false],
  ['10.0.0.1', 24, 'pve2.home.arpa', false],
])('%s/%i and %s in one network: %j', (address, prefix, other, beside) => {
  expect(isInSameSubnet({ address, prefix }, other)).toBe(beside)
})
