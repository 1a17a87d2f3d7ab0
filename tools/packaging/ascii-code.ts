const other = /[\u0080-\uFFFF]/g

/**
 * The same program without other letters than ASCII: a single one makes Node keep the whole file with two bytes for each
 * letter, in a server's memory as long as it runs.
 *
 * @throws Error where an escape would mean something else.
 */
export function asciiCode(code: string): string {
  const raw = /String\.raw\s*`[^`]*[\u0080-\uFFFF][^`]*`/.exec(code)?.[0]
  if (raw !== undefined) throw new Error(`String.raw keeps escapes as they are, so it can only have ASCII: ${raw}`)
  return code.replaceAll(other, (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`)
}
