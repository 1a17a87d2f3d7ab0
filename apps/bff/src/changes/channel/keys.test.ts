import { expect, test } from 'vitest'
import { makeKeyPair, signs } from './keys.ts'

test('every new key can be used', () => {
  for (let tries = 0; tries < 1000; tries += 1) {
    const { publicKey, privateKey } = makeKeyPair('steward')
    expect(signs(privateKey, publicKey)).toBe(true)
  }
})

test('an unreadable key, or one of another pair, does not sign', () => {
  const [one, other] = [makeKeyPair('one'), makeKeyPair('other')]
  expect(signs('no key', one.publicKey)).toBe(false)
  expect(signs(one.privateKey, other.publicKey)).toBe(false)
})
