import { expect, test } from 'vitest'
import { createSecretCipher, generateEncryptionKey, tryDecrypt } from './secret-cipher.ts'

test('a sealed value is different each time, and opens only with its key and purpose', () => {
  const cipher = createSecretCipher(generateEncryptionKey())
  const sealed = cipher.seal('secret', 'token/1')
  expect(cipher.seal('secret', 'token/1')).not.toBe(sealed)
  expect(tryDecrypt(cipher, sealed, 'token/1')).toBe('secret')
  expect(tryDecrypt(cipher, sealed, 'token/2')).toBeNull()
  expect(tryDecrypt(createSecretCipher(generateEncryptionKey()), sealed, 'token/1')).toBeNull()
})
