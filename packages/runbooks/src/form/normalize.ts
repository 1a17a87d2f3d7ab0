import { toAscii } from '@steward/pve-format'
import type { Field, FieldValue, FormContext } from './field-types.ts'

type NamedField = Field & { name: string; accepts: (text: string) => boolean }

const asciiKinds = new Set<NamedField['kind']>(['number', 'vmid', 'address', 'name', 'tags'])

/**
 * The values that a field's text stands for, as far as they differ from it. A pasted path may fill several fields. Free
 * text is only corrected if it is invalid as typed, so notes and Chinese file names stay as they are.
 */
export function correctionsFor(field: NamedField, about: FormContext): Record<string, string> {
  const typed = about.typed[field.name]
  if (typeof typed !== 'string' || (field.kind !== 'text' && !asciiKinds.has(field.kind))) return {}
  const ascii = toAscii(typed).trim()
  const expanded = field.expand?.(typed.trim(), about)
  if (expanded) return expanded
  const isBetter = field.kind !== 'text' || (!field.accepts(typed.trim()) && field.accepts(ascii))
  return isBetter && ascii !== typed.trim() ? { [field.name]: ascii } : {}
}

export function normalizeValues(fields: readonly NamedField[], about: FormContext): FormContext {
  const typed: Record<string, FieldValue> = { ...about.typed }
  const normalized = { ...about, typed }
  for (const field of fields)
    if (field.shown?.(normalized) ?? true) Object.assign(typed, correctionsFor(field, normalized))
  return normalized
}
