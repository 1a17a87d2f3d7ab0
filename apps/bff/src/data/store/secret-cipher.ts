import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto'
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { decodeTextFile, type KeyProblem } from '@steward/contracts'
import { DataError, errorCode } from './file-errors.ts'
import { keyPath } from './files.ts'

/**
 * Encrypts ("seals") secrets with AES-256-GCM. `purpose` is authenticated with the ciphertext, so that a sealed token
 * cannot be moved to another row. Every place that stores a sealed value is listed in `encrypted-values.ts`.
 */
export type SecretCipher = {
  seal(secret: string, purpose: string): string
  open(sealed: string, purpose: string): string
}

export function createSecretCipher(key: Buffer): SecretCipher {
  return {
    seal(secret, purpose) {
      const nonce = randomBytes(12)
      const cipher = createCipheriv('aes-256-gcm', key, nonce)
      cipher.setAAD(Buffer.from(purpose))
      const text = Buffer.concat([cipher.update(secret, 'utf8'), cipher.final()])
      return Buffer.concat([nonce, cipher.getAuthTag(), text]).toString('base64')
    },
    open(sealed, purpose) {
      const bytes = Buffer.from(sealed, 'base64')
      const decipher = createDecipheriv('aes-256-gcm', key, bytes.subarray(0, 12), { authTagLength: 16 })
      decipher.setAAD(Buffer.from(purpose))
      decipher.setAuthTag(bytes.subarray(12, 28))
      return Buffer.concat([decipher.update(bytes.subarray(28)), decipher.final()]).toString('utf8')
    },
  }
}

/** Decrypts a sealed value; null if it was sealed with another key or tampered with. */
export function tryDecrypt(seal: SecretCipher, sealed: string, purpose: string): string | null {
  try {
    return seal.open(sealed, purpose)
  } catch {
    return null
  }
}

/**
 * Reads the key from `keyFile`, or from the data directory, where it is created once and readable only by its owner.
 */
export function loadSecretCipher(dataDir: string, keyFile: string | null): SecretCipher {
  const file = keyPath({ dataDir, keyFile })
  if (keyFile === null && readKeyFile(file) === 'missing') {
    // A full disk must not leave an empty key file.
    writeFileSync(`${file}.steward-new`, formatKeyFile(generateEncryptionKey()), { mode: 0o600, flush: true })
    renameSync(`${file}.steward-new`, file)
  }
  const key = readKeyFile(file)
  if (typeof key !== 'string') return createSecretCipher(key)
  throw new DataError(
    'key',
    `${describeKeyProblem(file, key)} Check the path and its permissions, or create a key: openssl rand -hex 32`,
  )
}

export const generateEncryptionKey = (): Buffer => randomBytes(32)
export const formatKeyFile = (key: Buffer): string => `${key.toString('hex')}\n`

export function readKeyFile(file: string): Buffer | Exclude<KeyProblem, 'wrong'> {
  try {
    const text = decodeTextFile(readFileSync(file))?.trim() ?? ''
    return /^[0-9a-f]{64}$/i.test(text) ? Buffer.from(text, 'hex') : 'malformed'
  } catch (error) {
    return errorCode(error) === 'ENOENT' ? 'missing' : 'unreadable'
  }
}

const keyProblems: Record<KeyProblem, string> = {
  missing: 'is missing',
  unreadable: 'cannot be read',
  malformed: 'must hold 64 hexadecimal digits (32 bytes)',
  wrong: 'is not the key that encrypted the stored secrets',
}

export const describeKeyProblem = (file: string, problem: KeyProblem): string =>
  `The key file ${file} ${keyProblems[problem]}.`
