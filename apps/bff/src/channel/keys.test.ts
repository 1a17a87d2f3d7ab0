import ssh2 from 'ssh2'
import { expect, test } from 'vitest'
import { makeKeyPair } from './keys.ts'

function parse(text: string) {
  const key = ssh2.utils.parseKey(text)
  if (key instanceof Error) throw key
  return key
}

// One in 256 public keys begins with a zero byte, which ssh2 dropped before version 2.
test('every new key can be used', () => {
  for (let tries = 0; tries < 1000; tries += 1) {
    const { publicKey, privateKey } = makeKeyPair('steward')
    expect(parse(publicKey).verify('steward', parse(privateKey).sign('steward'))).toBe(true)
  }
})
