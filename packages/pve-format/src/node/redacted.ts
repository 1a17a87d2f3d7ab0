import { maskedValue } from '../stored-settings.ts'

/** Since PVE 9.3, the node's report has this in place of whatever looks like a credential (pve-manager: PVE/Report.pm). */
export const redacted = '<redacted>'

export const isRedacted = (text: string): boolean => text.includes(redacted)

/** `section` is the heading above a line of a guest's file; the current settings have none. */
type Line = { section: string; text: string }

function linesOf(file: string): Line[] {
  let section = ''
  return file.split('\n').map((text) => ({ text, section: text.startsWith('[') ? (section = text) : section }))
}

/** Whether PVE could have made `pattern` of `text`. */
function fits(pattern: string, text: string): boolean {
  const [first = '', ...parts] = pattern.split(redacted)
  const last = parts.pop() ?? ''
  if (!text.startsWith(first) || !text.endsWith(last)) return false
  let at = first.length
  for (const part of parts) {
    const found = text.indexOf(part, at + 1)
    if (found < 0) return false
    at = found + part.length
  }
  return at < text.length - last.length
}

/** Takes each line from the same section of `source`, or from the section `from`. */
function fillFrom(file: string, source: string, from?: string): string {
  const known = linesOf(source).filter(({ text }) => !isRedacted(text))
  const used = new Map<string, Set<Line>>()
  return linesOf(file)
    .map(({ section, text }) => {
      if (!isRedacted(text)) return text
      // Lines that only differ in their secrets keep their order.
      const taken = used.get(section) ?? new Set()
      const found = known.find(
        (line) => line.section === (from ?? section) && !taken.has(line) && fits(text, line.text),
      )
      if (found) used.set(section, taken.add(found))
      return found?.text ?? text
    })
    .join('\n')
}

/**
 * Replaces the redacted lines of a guest's file with those of other versions of it; the first source that has a line
 * wins. `isExact` compares a result with PVE's digest of the true file, if that is known. Values that the digest proves
 * to be outdated are not used.
 */
export function fillRedacted(file: string, sources: readonly string[], isExact?: (file: string) => boolean): string {
  const results = sources.map((first) => {
    const ordered = [first, ...sources]
    const filled = ordered.reduce((result, source) => fillFrom(result, source), file)
    // A snapshot that no source has gets the current value, which is the likeliest.
    return ordered.reduce((result, source) => fillFrom(result, source, ''), filled)
  })
  const [likeliest = file] = results
  const exact = isExact && results.find(isExact)
  if (exact !== undefined) return exact
  // A wrong digest says nothing about the current values while a line is missing, or a snapshot's may be the wrong one.
  const isUndecided = isRedacted(likeliest) || linesOf(file).some(({ section, text }) => section && isRedacted(text))
  return !isExact || isUndecided ? likeliest : file
}

/** What may be written of a file with redacted lines: the placeholder would become a password that everybody knows. */
export const withoutRedacted = (file: string): string =>
  file
    .split('\n')
    .flatMap((line) => (line.startsWith('#') ? line.replaceAll(redacted, maskedValue) : isRedacted(line) ? [] : line))
    .join('\n')

const environmentKey = /^(?:env|lxc\.environment[\w.]*)$/

/** A name for each line of these settings: its key, or for the environment the name of its variable. */
export const settingNamesOf = (settings: Iterable<readonly [key: string, value: string]>): string[] =>
  [...settings].flatMap(([key, value]) =>
    value.split(/[\n\0]/).map((line) => (environmentKey.test(key) ? (line.split('=')[0] ?? key) : key)),
  )

/** `lines`: how many lines of that name a complete configuration has. */
export type MissingSecret = { name: string; lines: number }

/** The current settings of a guest whose values its file lacks. */
export function missingSecretsOf(file: string): MissingSecret[] {
  const settings = linesOf(file).flatMap(({ section, text }) => {
    const [, key, value = ''] = /^([a-z][\w.-]*) *[:=] *(.*)$/.exec(text) ?? []
    return section === '' && key !== undefined ? [[key, value] as const] : []
  })
  const all = settingNamesOf(settings)
  const missing = new Set(settingNamesOf(settings.filter(([, value]) => isRedacted(value))))
  return [...missing].map((name) => ({ name, lines: all.filter((other) => other === name).length }))
}
