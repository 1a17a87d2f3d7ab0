import { createHmac } from 'node:crypto'

const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'

function fromBase32(text: string): Buffer {
  let bits = ''
  for (const letter of text.replace(/=+$/, '').toUpperCase())
    bits += alphabet.indexOf(letter).toString(2).padStart(5, '0')
  const bytes = bits.match(/.{8}/g) ?? []
  return Buffer.from(bytes.map((byte) => Number.parseInt(byte, 2)))
}

/** Computes a TOTP code as PVE enrolls it: RFC 6238 with SHA-1, six digits and 30 s steps. */
export function totpCodeAt(secret: string, step: number): string {
  const counter = Buffer.alloc(8)
  counter.writeBigUInt64BE(BigInt(step))
  const digest = createHmac('sha1', fromBase32(secret)).update(counter).digest()
  const offset = (digest[19] ?? 0) & 0xf
  return String((digest.readUInt32BE(offset) & 0x7fffffff) % 1_000_000).padStart(6, '0')
}

/** Finds the time step for which a TOTP code is valid. The previous and next steps are accepted too. */
export function findTotpStep(secret: string, code: string, seconds: number): number | undefined {
  const now = Math.floor(seconds / 30)
  return [now, now - 1, now + 1].find((step) => totpCodeAt(secret, step) === code)
}
