/**
 * Compiles a pattern in which `*` matches any text, including none. Patterns come from users, so they are not turned
 * into regular expressions, which backtrack badly with many stars. Each literal segment matches at its first position
 * after the previous one.
 */
export function compileWildcard(pattern: string): (text: string) => boolean {
  const pieces = pattern.split('*')
  const first = pieces.shift() ?? ''
  const last = pieces.pop()
  if (last === undefined) return (text) => text === pattern
  const between = pieces.filter((piece) => piece !== '')
  return (text) => {
    const end = text.length - last.length
    if (end < first.length || !text.startsWith(first) || !text.endsWith(last)) return false
    let at = first.length
    for (const piece of between) {
      const found = text.indexOf(piece, at)
      if (found === -1) return false
      at = found + piece.length
    }
    return at <= end
  }
}
