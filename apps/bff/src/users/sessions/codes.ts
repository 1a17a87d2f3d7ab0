import { randomInt, timingSafeEqual } from 'node:crypto'

/** The alphabet of codes, without letters and digits that look alike. */
const alphabet = '23456789ABCDEFGHJKMNPQRSTUVWXYZ'

/**
 * A code that users read from a terminal and type: about 59 bits, enough against guessing through a rate-limited page.
 */
export const generateAccessCode = () =>
  Array.from({ length: 3 }, () => Array.from({ length: 4 }, () => alphabet[randomInt(alphabet.length)]).join('')).join(
    '-',
  )

/** Compares in constant time, ignoring case and dashes. */
export function accessCodesMatch(typed: string, code: string): boolean {
  const normal = (text: string) =>
    Buffer.from(
      text
        .toUpperCase()
        .replace(/[^0-9A-Z]/g, '')
        .padEnd(64)
        .slice(0, 64),
    )
  return timingSafeEqual(normal(typed), normal(code))
}
