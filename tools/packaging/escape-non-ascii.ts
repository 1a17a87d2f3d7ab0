const other = /[\u0080-\uFFFF]/g

/**
 * Escapes all non-ASCII characters in a program. A single one makes Node keep the whole file in memory with two bytes
 * per character, for as long as the server runs.
 *
 * @throws Error where an escape would change the meaning.
 */
export function escapeNonAscii(code: string): string {
  const raw = /String\.raw\s*`[^`]*[\u0080-\uFFFF][^`]*`/.exec(code)?.[0]
  if (raw !== undefined) throw new Error(`String.raw keeps escapes as they are, so it can only have ASCII: ${raw}`)
  return code.replaceAll(other, (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`)
}
