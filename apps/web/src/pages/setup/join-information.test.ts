import { expect, test } from 'vitest'
import { parseJoinInformation } from './join-information.ts'

const fingerprint = Array<string>(32).fill('a1').join(':')
const textOf = (information: unknown) => btoa(JSON.stringify(information))
const information = { fingerprint, peerLinks: { 0: '10.0.0.1' }, ring_addr: ['10.0.0.1'], totem: { version: '2' } }

test('the join information of PVE names an address and its certificate, also where a mail has broken its lines', () => {
  const text = textOf({ ipAddress: '10.0.0.1', ...information })
  const expected = { address: '10.0.0.1', fingerprint: fingerprint.toUpperCase() }
  expect(parseJoinInformation(text)).toEqual(expected)
  expect(parseJoinInformation(`${text.slice(0, 76)}\n${text.slice(76)}\n`)).toEqual(expected)
  expect(parseJoinInformation(textOf({ ipAddress: 'fd00::1', ...information }))?.address).toBe('[fd00::1]')
})

test.each([
  '192.168.1.10',
  'pve1.home.arpa:8006',
  '',
  'a'.repeat(200),
  textOf({ ...information, ipAddress: 7 }),
  textOf(null),
])('%j is not accepted as join information', (text) => expect(parseJoinInformation(text)).toBeNull())
