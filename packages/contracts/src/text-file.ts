/** TextDecoder exists in browsers and in Node, but this package loads the type definitions of neither. */
declare const TextDecoder: new (encoding: string, options: { fatal: boolean }) => { decode(bytes: Uint8Array): string }

/**
 * Decodes a text file as UTF-8, or as UTF-16 with a byte order mark, as Windows writes it. Returns null for anything
 * else, because guessing a code page could silently change characters.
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
