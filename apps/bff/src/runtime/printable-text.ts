import { stripVTControlCharacters } from 'node:util'
import { replaceUnprintable } from '@steward/pve-format'

/**
 * Text from PVE on one line, safe to print. Guests' names and error messages may contain anything: in a terminal they
 * could move the cursor, fake lines or set the title.
 */
export function toPrintableText(text: string, limit = 500): string {
  const clean = replaceUnprintable(stripVTControlCharacters(text).replaceAll('\t', '\n'), ' ').trim()
  return clean.length > limit ? `${clean.slice(0, limit)}…` : clean
}

/** Makes all strings in a value safe, including keys. */
export function toPrintableValue(value: unknown): unknown {
  if (typeof value === 'string') return toPrintableText(value)
  if (Array.isArray(value)) return value.map(toPrintableValue)
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [toPrintableText(key), toPrintableValue(item)]))
}
