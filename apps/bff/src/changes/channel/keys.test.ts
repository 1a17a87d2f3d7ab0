import { expect, test } from 'vitest'
import { makeKeyPair, isMatchingKeyPair } from './keys.ts'

test('every new key can be used', () => {
  for (let tries = 0; tries < 1000; tries += 1) {
    const { publicKey, privateKey } = makeKeyPair('steward')
    expect(isMatchingKeyPair(privateKey, publicKey)).toBe(true)
  }
})

test('an unreadable key, or one of another pair, does not sign', () => {
  const [first, other] = [makeKeyPair('one'), makeKeyPair('other')]
  expect(isMatchingKeyPair('no key', first.publicKey)).toBe(false)
  expect(isMatchingKeyPair(first.privateKey, other.publicKey)).toBe(false)
})
