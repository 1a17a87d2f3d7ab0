import type { LogLine } from './read-log.ts'

const minWidth = 60
const maxWidth = 132
const maxContinuations = 4

/** A line was wrapped if the next word would not have fitted, and if that word follows no time stamp or prefix. */
function isContinuedBy(line: LogLine, next: LogLine, width: number): boolean {
  const [word = ''] = next.text.split(' ')
  return line.raw.length + word.length >= width && next.raw.replace(/^[> ]+/, '').startsWith(word)
}

/**
 * The ways to read a log that may have been wrapped: between words, as in a mail, or at any character, as in a
 * terminal. None if it does not look wrapped.
 */
export function unwrappedReadings(lines: readonly LogLine[]): LogLine[][] {
  const width = lines.reduce((longest, { raw }) => Math.max(longest, raw.length), 0)
  if (width < minWidth || width > maxWidth) return []
  const paragraphs = lines.map((line, at) => {
    const paragraph = [line]
    for (const next of lines.slice(at + 1, at + 1 + maxContinuations)) {
      if (!isContinuedBy(paragraph.at(-1) ?? line, next, width)) break
      paragraph.push(next)
    }
    return { line, texts: paragraph.map(({ text }) => text) }
  })
  if (paragraphs.every(({ texts }) => texts.length === 1)) return []
  return [' ', ''].map((gap) => paragraphs.map(({ line, texts }) => ({ ...line, text: texts.join(gap) })))
}
