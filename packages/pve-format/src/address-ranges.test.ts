import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { canonicalNetwork, parseAddressRange, rangeContains } from './address-ranges.ts'

test.each<readonly [string, string | null]>([
  ['10.1.2.3/16', '10.1.0.0/16'],
  ['10.1.2.3/32', '10.1.2.3'],
  ['FD00:0:0::0A/128', 'fd00::a'],
  ['::/0', '::/0'],
  ...['10.1', '010.1.2.3', '10.1.2.3/33', 'fe80::1%eth0', '10.0.0.1-10.0.0.2', ''].map((text) => [text, null] as const),
])('%j is the network %s', (text, expected) => expect(canonicalNetwork(text)).toBe(expected))

test('a range includes its ends, and no address of the other version', () => {
  expect([4, 5, 9, 10].map((last) => rangeContains('10.0.0.5-10.0.0.9', `10.0.0.${last}`))).toEqual([
    false,
    true,
    true,
    false,
  ])
  expect(rangeContains('::/0', '10.0.0.5')).toBe(false)
  expect(parseAddressRange('10.0.0.9-10.0.0.5')).toBeNull()
})

test('any text is refused, or means the same as its canonical spelling', async () => {
  const texts = fc.tuple(fc.oneof(fc.ipV4Extended(), fc.ipV6(), fc.string()), fc.option(fc.nat(130)))
  await fc.assert(
    fc.property(texts, ([address, prefix]) => {
      const text = prefix === null ? address : `${address}/${prefix}`
      expect(parseAddressRange(canonicalNetwork(text) ?? '')).toEqual(parseAddressRange(text))
    }),
    { seed: 1, numRuns: 500 },
  )
})
