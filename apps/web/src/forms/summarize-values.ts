import { findImage } from '@steward/images'
import type { FormContext, FormField } from '@steward/runbooks/forms'
import type { T } from '../messages/index.ts'
import { translateRunMessage } from '../runs/index.ts'
import { sanitizeInlineName } from '../ui/index.ts'

export const isAdvancedField = ({ rare = false }: FormField, about: FormContext): boolean =>
  typeof rare === 'function' ? rare(about) : rare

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
export function summarizeFieldValue(field: FormField, about: FormContext, t: T): string | null {
  const value = about.typed[field.name] ?? ''
  const label = translateRunMessage(t, { key: field.label })
  if (typeof value === 'boolean') return value ? label : null
  const text = (typeof value === 'string' ? value : value.join(', ')).trim()
  if (text === '' || field.kind === 'secret' || field.kind === 'certificate') return null
  if (field.kind === 'keys')
    return t('run:askKeys', { count: text.split('\n').filter((line) => line.trim() !== '').length })
  if (field.kind === 'choice' || field.kind === 'image') {
    const chosen = (field.kind === 'choice' ? field.choices : field.more).find((choice) => choice.value === text)
    if (chosen && isAdvancedField(field, about))
      return t('actions:withReason', { what: label, reason: translateRunMessage(t, { key: chosen.label }) })
    return chosen ? translateRunMessage(t, { key: chosen.label }) : (findImage(text)?.name ?? null)
  }
  const shown = sanitizeInlineName(text, 40)
  if (selfEvident.has(field.kind) || field.name === 'name') return shown
  return t('run:askValue', {
    label,
    value: field.kind === 'number' && field.unit ? `${shown}\u00a0${field.unit}` : shown,
  })
}

/** The summary of the collapsed fields: those that are set first, then the others with their default. */
export function summarizeCollapsedFields(fields: readonly FormField[], about: FormContext, t: T): string {
  const unset = (field: FormField) =>
    t('actions:withReason', {
      what: translateRunMessage(t, { key: field.label }),
      reason: t(field.kind === 'switch' ? 'run:askOff' : 'run:askDefault'),
    })
  const values = fields.map((field) => summarizeFieldValue(field, about, t))
  return [
    ...values.filter((value) => value !== null),
    ...fields.filter((_, index) => values[index] === null).map(unset),
  ].join(' · ')
}
