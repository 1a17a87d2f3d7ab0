import { expect, test } from 'vitest'
import { lacksKey, readBackupKey } from './backup-key.ts'

test('reads the start of the fingerprint', () => {
  const file = JSON.stringify({ kdf: null, data: 'AAAA', fingerprint: '8c:2f:5e:0d:41:7a:93:b6:00:11' })
  expect(readBackupKey(file)).toEqual({ fingerprint: '8c:2f:5e:0d:41:7a:93:b6' })
})
test('refuses a key with a passphrase', () => {
  expect(readBackupKey('{"kdf":{"Scrypt":{}},"data":"AAAA"}')).toBe('passphrase')
})
test.each(['', 'null', '[]', '{"kdf":null}', 'ssh-ed25519 AAAA'])('refuses %j', (text) => {
  expect(readBackupKey(text)).toBe('invalid')
})

test.each([
  ['aa:bb', 'aa:bb', false],
  ['aa:bb', 'aa:cc', true],
  ['aa:bb', undefined, true],
  ['8c:2f:5e:0d:41:7a:93:b6', '8C:2F:5E:0D:41:7A:93:B6:00:11', false],
  ['1', 'aa:bb', false],
  ['aa:bb', '1', false],
  ['1', null, true],
])('the key %s is missing on a storage with %s: %s', (needed, present, expected) => {
  expect(lacksKey(needed, present)).toBe(expected)
})
