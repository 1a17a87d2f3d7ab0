import { findImage } from '@steward/images'
import { parseSizeInput } from '@steward/pve-format'
import type { FormContext, FormField } from '@steward/runbooks/forms'
import { formatSize } from '../format/index.ts'
import type { T } from '../messages/index.ts'
import { translateRunMessage } from '../runs/index.ts'
import { sanitizeInlineName } from '../ui/index.ts'

export const isAdvancedField = ({ advanced = false }: FormField, about: FormContext): boolean =>
  typeof advanced === 'function' ? advanced(about) : advanced

/** These values need no label. */
const selfEvident = new Set<FormField['kind']>([
  'name',
  'address',
  'node',
  'storage',
  'bridge',
  'file',
  'listed-template',
])

/** A short summary of a field's value; null if it is empty, off or secret. */
function summarizeFieldValue(field: FormField, about: FormContext, t: T): string | null {
  const value = about.typed[field.name] ?? ''
  const label = translateRunMessage(t, { key: field.label })
  if (typeof value === 'boolean') return value ? label : null
  const text = (typeof value === 'string' ? value : value.join(', ')).trim()
  if (text === '' || field.kind === 'secret' || field.kind === 'certificate') return null
  // The field shows the size of the source's disk rounded up, and then leaves it as it is.
  if (field.name === 'gib' && about.config && text === field.current?.(about.config)) return null
  if (field.kind === 'keys')
    return t('run:askKeys', { count: text.split('\n').filter((line) => line.trim() !== '').length })
  if (field.kind === 'choice' || field.kind === 'image') {
    const chosen = (field.kind === 'choice' ? field.choices : field.more).find((choice) => choice.value === text)
    if (chosen && isAdvancedField(field, about))
      return t('actions:withReason', {
        what: label,
        reason: translateRunMessage(t, { key: chosen.label, params: { value: text } }),
      })
    return chosen
      ? translateRunMessage(t, { key: chosen.label, params: { value: text } })
      : (findImage(text)?.name ?? null)
  }
  const shown = sanitizeInlineName(field.kind === 'file' ? text.replace(/^.*\//, '') : text, 40)
  if (selfEvident.has(field.kind) || field.name === 'name') return shown
  if (field.name === 'count' && /^\d+$/.test(text)) return t('run:askClones', { count: Number(text) })
  if (field.name === 'cores' && /^\d+$/.test(text)) return t('run:askCores', { count: Number(text) })
  if (field.kind !== 'number' || field.unit === undefined) return t('run:askValue', { label, value: shown })
  const bytes = field.unit === 'MiB' || field.unit === 'GiB' ? parseSizeInput(text, field.unit) : null
  const amount = bytes === null ? `${shown}\u00a0${field.unit}` : formatSize(bytes)
  return field.name === 'memory' ? amount : t('run:askValue', { label, value: amount })
}

/** The values of a wizard's step, without those of its collapsed fields. */
export function summarizeStep(fields: readonly FormField[], about: FormContext, t: T): string[] {
  const visible = fields.filter((field) => !isAdvancedField(field, about))
  return [...new Set(visible.flatMap((field) => summarizeFieldValue(field, about, t) ?? []))]
}

/** The summary of the collapsed fields: their values. */
export function summarizeCollapsedFields(fields: readonly FormField[], about: FormContext, t: T): string {
  const values = fields.flatMap((field) => summarizeFieldValue(field, about, t) ?? [])
  return values.join(' · ')
}
