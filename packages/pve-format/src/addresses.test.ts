import { expect, test } from 'vitest'
import {
  offsetAddress,
  isInNetwork,
  parseCidr,
  parseIpv4,
  normalizeAddress,
  isHostAddress,
  isOnLink,
} from './addresses.ts'

test('addresses and networks', () => {
  expect(parseIpv4('0.0.1.2')?.octets).toEqual([0, 0, 1, 2])
  expect(parseIpv4('192.168.001.010')?.octets).toEqual([192, 168, 1, 10])
  expect(parseIpv4('255.255.255.255')?.octets).toEqual([255, 255, 255, 255])
  expect(parseCidr('192.0.2.7/24')).toMatchObject({ prefix: 24 })
})

test('refuses invalid addresses', () => {
  for (const text of ['', 'dhcp', '101', '0x7f.0.0.1', '1.2.3', '1.2.3.256', '1.2.3.4.5', 'a.b.c.d', null, undefined])
    expect(parseIpv4(text)).toBeNull()
  for (const text of ['', 'dhcp', '192.0.2.7', '192.0.2.7/33', '192.0.2.7/', '192.0.2.7/24/1', '2001:db8::1/64'])
    expect(parseCidr(text)).toBeNull()
})

test('finds addresses in a network, including its first and last', () => {
  const network = { address: parseIpv4('192.0.2.130') ?? expect.unreachable(), prefix: 25 }
  expect(isInNetwork(parseIpv4('192.0.2.128') ?? expect.unreachable(), network)).toBe(true)
  expect(isInNetwork(parseIpv4('192.0.2.127') ?? expect.unreachable(), network)).toBe(false)
  expect(isInNetwork(parseIpv4('198.51.100.1') ?? expect.unreachable(), { ...network, prefix: 0 })).toBe(true)
})

test('treats different notations of an address as equal', () => {
  const spelled = (texts: readonly string[]) => [...new Set(texts.map(normalizeAddress))]
  expect(spelled(['192.0.2.7', ' 192.0.2.7/24', '::ffff:192.0.2.7', '[::FFFF:C000:207]'])).toEqual(['192.0.2.7'])
  expect(spelled(['fd00::a', 'FD00:0:0::000A/64', '[fd00::a]', 'fd00::a%vmbr0', 'fd00::0.0.0.10'])).toEqual([
    'fd00:0:0:0:0:0:0:a',
  ])
  expect(spelled(['dhcp', 'auto', '', 'fd00:::1', 'fd00::1::2', 'pve1', '1:2:3:4:5:6:7', 'fd00::12345'])).toEqual([
    null,
  ])
})

test('returns the following addresses, for both families', () => {
  expect(offsetAddress('192.0.2.7/24', 3)).toBe('192.0.2.10/24')
  expect(offsetAddress('192.0.2.254/24', 1)).toBeNull()
  expect(offsetAddress('2001:db8::20/64', 2)).toBe('2001:db8::22/64')
  expect(offsetAddress('2001:db8:0:1::ffff/64', 1)).toBe('2001:db8:0:1::1:0/64')
  expect(offsetAddress('fd00::ffff/112', 1)).toBeNull()
  expect(offsetAddress('::1/127', 0)).toBe('::1/127')
})

test.each([
  ['192.168.1.20/24', true],
  ['192.168.1.0/24', false],
  ['192.168.1.255/24', false],
  ['192.168.1.0/31', true],
  ['10.0.1.0/16', true],
  ['127.0.0.5/8', false],
  ['224.0.0.5/24', false],
  ['fd00::/64', true],
  ['fd00::5/64', true],
  ['ff02::1/64', false],
  ['::1/128', false],
])('%s as a host’s address: %s', (address, may) => {
  expect(isHostAddress(address)).toBe(may)
})

test.each([
  ['192.168.1.1', '192.168.1.20/24', true],
  ['192.168.2.1', '192.168.1.20/24', false],
  ['fd00::1', 'fd00::30/64', true],
  ['fd01::1', 'fd00::30/64', false],
  ['fe80::1', 'fd00::30/64', true],
  ['10.0.0.1', 'fd00::30/64', false],
  ['10.0.0.1', 'dhcp', null],
])('%s is near %s: %s', (gateway, address, near) => {
  expect(isOnLink(gateway, address)).toBe(near)
})
