import * as z from 'zod'
import type { FieldValue, FormContext } from './field-types.ts'
import { fieldsOf, initialFieldValues, isShown, readField, toTyped, type FormField, type RunForm } from './form.ts'

type Input = Readonly<Record<string, unknown>>

/** The plan chooses a place or an ID from fresh data, and only its user knows a password or which keys are theirs. */
const neverPreset: ReadonlySet<FormField['kind']> = new Set(['node', 'storage', 'vmid', 'secret', 'keys'])

/** Whether the server gives this field its form's preset if a request omits it. */
export const takesPreset = (field: Pick<FormField, 'kind' | 'suggest' | 'initial' | 'ifOmitted'>): boolean =>
  (field.suggest ?? field.initial) !== undefined && field.ifOmitted === undefined && !neverPreset.has(field.kind)

/** The form of a user who has entered `input`, and has accepted everything else. `now` is in milliseconds. */
export function fillForm(form: RunForm, input: Input, known: Omit<FormContext, 'typed'>, now: number): FormContext {
  const typed: Record<string, FieldValue> = initialFieldValues(form, known, now)
  const about = { ...known, typed }
  const fields = fieldsOf(form)
  for (const { name } of fields) if (input[name] !== undefined) typed[name] = toTyped(input[name]) ?? ''
  for (const { name, suggest } of fields) {
    const value = input[name] === undefined ? suggest?.(about) : null
    if (value !== undefined && value !== null) typed[name] = value
  }
  return about
}

/** What the form presets in the optional fields that `input` omits. */
export function presetsOf(form: RunForm, input: Input, known: Omit<FormContext, 'typed'>, now: number): Input {
  const about = fillForm(form, input, known, now)
  const shape: Readonly<Record<string, z.core.$ZodType>> = form.schema instanceof z.ZodObject ? form.schema.shape : {}
  return Object.fromEntries(
    fieldsOf(form).flatMap((field) => {
      const schema = shape[field.name]
      const value = isOpen(field, input) && isShown(field, about) ? (readField(field, about) ?? null) : null
      // A setting of the guest may be one that the field does not accept.
      return value !== null && schema && z.safeParse(schema, value).success ? [[field.name, value]] : []
    }),
  )
}

/** Whether `input` leaves this field to its preset. */
export const isOpen = (field: FormField, input: Input): boolean =>
  field.optional && input[field.name] === undefined && takesPreset(field)
