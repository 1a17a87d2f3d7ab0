import { describeCause, findCauses, keyLines } from '@steward/causes'
import type { Locale } from '@steward/messages'
import { toPrintableText } from '@steward/bff/printable-text'
import { labels } from './messages/index.ts'

const maxLineLength = 600

/** A log must not be able to control the terminal, or to flood it. */
export function forTerminal(line: string): string {
  const half = maxLineLength / 2
  const short = line.length > maxLineLength ? `${line.slice(0, half)} … ${line.slice(-half)}` : line
  return toPrintableText(short, Infinity)
}

const causesOf = (log: readonly string[]) =>
  findCauses({ log }).map((found) => ({ ...describeCause(found), evidence: found.evidence }))

export function formatJson(log: readonly string[], locale: Locale): string {
  const causes = causesOf(log).map(({ id, title, evidence, remedy, detail, commands, isConclusive }) => ({
    id,
    title: title[locale],
    evidence,
    remedy: remedy[locale],
    detail: detail?.[locale] ?? null,
    commands,
    isConclusive,
  }))
  // JSON leaves these control and direction characters as they are.
  return JSON.stringify({ causes }).replaceAll(
    /[\p{Cc}\p{Bidi_Control}]/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

const section = (heading: string, lines: readonly string[]): string =>
  [heading, ...lines.map((line) => `  ${line}`)].join('\n')

export function formatText(log: readonly string[], locale: Locale): string {
  const label = labels[locale]
  const causes = causesOf(log)
  const sections = causes.map(({ isConclusive, title, detail, evidence, remedy, commands }) =>
    section((isConclusive ? label.cause : label.open) + title[locale], [
      ...(detail ? [detail[locale]] : []),
      label.evidence + forTerminal(evidence),
      (isConclusive ? label.remedy : label.check) + remedy[locale],
      ...commands.map((command) => `  ${command}`),
    ]),
  )
  if (causes.length === 0) sections.push(label.none)
  const lines = causes[0]?.isConclusive ? [] : keyLines({ log }).filter((line) => line !== causes[0]?.evidence)
  if (lines.length > 0) sections.push(section(label.lines, lines.map(forTerminal)))
  return sections.join('\n\n')
}
