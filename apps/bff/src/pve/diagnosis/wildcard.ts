/**
 * Whether a text matches a pattern in which `*` stands for any text, also none. Patterns are typed by people and are
 * not turned into regular expressions, which would try every way to divide a text among many stars. Here each piece
 * between two stars takes the first place after the piece before, so nothing is tried twice.
 */
export function wildcard(pattern: string): (text: string) => boolean {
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
