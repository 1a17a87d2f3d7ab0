import { expect, test } from 'vitest'
import { readBackupKey } from './backup-key-file.ts'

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
