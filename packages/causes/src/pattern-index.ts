const gramLength = 4
const token = /\\[pPk][{<][^}>]*[}>]|\\.|\[(?:\\.|[^\]\\])*\]|\{[\d,]+\}|./g

/** Splits a pattern at each `|` that is outside of groups. */
export function alternativesOf({ source }: RegExp): string[] {
  const alternatives: string[] = []
  let start = 0
  for (const { 0: part, index } of outerTokens(`${source}|`))
    if (part === '|') {
      alternatives.push(source.slice(start, index))
      start = index + 1
    }
  return alternatives
}

/** A group is represented by its closing bracket. */
function* outerTokens(source: string): Generator<RegExpExecArray> {
  let depth = 0
  for (const match of source.matchAll(token)) {
    if (match[0] === '(') depth++
    else if (match[0] === ')') depth--
    if (depth === 0) yield match
  }
}

/** For each alternative of a pattern, the longest text that every match contains, in lower case. */
export function requiredTexts({ source }: RegExp): string[] {
  const alternatives: string[] = []
  let runs = ''
  for (const [part] of outerTokens(`${source}|`)) {
    if (part === '|') {
      alternatives.push(runs.split('\n').toSorted((a, b) => b.length - a.length)[0] ?? '')
      runs = ''
    } else if (/^[?*{]/.test(part)) runs = `${runs.slice(0, -1)}\n`
    else runs += /^(?:\\\W|[^.+^$)])$/.test(part) ? part.slice(-1).toLowerCase() : '\n'
  }
  return alternatives
}

/** A number for the last four characters that were added. */
const roll = (gram: number, code: number): number => ((gram << 7) | (code & 0x7f)) & 0xfff_ffff

/** Returns a function that finds, in one pass over a line, the few items whose pattern can match it, in their order. */
export function indexPatterns<Item extends { pattern: RegExp }>(items: readonly Item[]): (line: string) => Item[] {
  const entries = items.flatMap((item, order) => requiredTexts(item.pattern).map((text) => ({ item, order, text })))
  const always = entries.filter(({ text }) => text.length < gramLength)
  const byGram = Map.groupBy(entries, ({ text }) =>
    text.split('').reduce((gram, character) => roll(gram, character.charCodeAt(0)), 0),
  )
  return (line) => {
    const lower = line.toLowerCase()
    const found = [...always]
    for (let at = 0, gram = 0; at < lower.length; at++) {
      gram = roll(gram, lower.charCodeAt(at))
      const candidates = byGram.get(gram)
      if (candidates) found.push(...candidates.filter(({ text }) => lower.endsWith(text, at + 1)))
    }
    if (found.length === 0) return []
    return [...new Set(found.toSorted((a, b) => a.order - b.order).map(({ item }) => item))]
  }
}
