import { randomBytes } from 'node:crypto'
import { tryDecrypt, type SecretCipher } from '../data/store/secret-cipher.ts'

const purpose = (id: string) => `device-key/${id}`

/** The generation is sealed, so that the holder of a copied key cannot pass it off as a newer one. */
export function newDeviceKey(seal: SecretCipher, id: string, generation: number): string {
  const sealed = Buffer.from(seal.seal(String(generation), purpose(id)), 'base64').toString('base64url')
  return `${id}.${randomBytes(24).toString('base64url')}.${sealed}`
}

/** 0 for a key of an earlier release, and for one that Steward did not issue. */
export function deviceKeyGenerationOf(seal: SecretCipher, key: string): number {
  const [id = '', , sealed = ''] = key.split('.')
  return Number(tryDecrypt(seal, sealed, purpose(id)) ?? 0)
}
