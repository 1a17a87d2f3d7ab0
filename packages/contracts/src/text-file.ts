/** Browsers and Node both have it, but this package uses the types of neither. */
declare const TextDecoder: new (encoding: string, options: { fatal: boolean }) => { decode(bytes: Uint8Array): string }

/**
 * The text of a file that a user has saved: UTF-8, or UTF-16 with a byte order mark as Windows writes it. Null for
 * anything else, because guessing a code page would change letters unnoticed.
 */
export function decodeTextFile(bytes: Uint8Array): string | null {
  const [first, second] = bytes
  const encoding =
    first === 0xff && second === 0xfe ? 'utf-16le' : first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8'
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes)
    // UTF-16 without a byte order mark is often valid UTF-8, with a NUL after each letter.
    return text.includes('\0') ? null : text
  } catch {
    return null
  }
}
