import { isPveTrue, type ConfigValues } from '@steward/pve-format'
import * as z from 'zod'
import type { Runbook } from '../define-runbook.ts'
import { formatDateInput } from '../form/date.ts'
import type { FieldOptions } from '../form/field-types.ts'
import { fieldOf, fieldRegistry } from '../form/fields.ts'
import { type Resource, nounOf } from './define-resource.ts'
import { defineOperation } from './operations.ts'

type Fields = Readonly<Record<string, z.ZodType>>

function likeField<Schema extends z.ZodType>(schema: Schema, model: z.ZodType, options: FieldOptions): Schema {
  const field = fieldOf(model)
  if (field) fieldRegistry.add(schema, { ...field, ...options })
  return schema
}

/** The fields of a new entry, for editing one: each shows its current value, and null clears an optional one. */
export const editableFields = ({ defaults }: Resource, fields: Fields): Fields =>
  Object.fromEntries(
    Object.entries(fields).map(([key, schema]) => {
      const kind = fieldOf(schema)?.kind
      function current(settings: ConfigValues) {
        const value = settings[key] ?? defaults?.[key] ?? ''
        if (kind === 'date') return formatDateInput(Number(value))
        if (kind === 'switch') return isPveTrue(value)
        return kind === 'checklist' || kind === 'guests' || kind === 'entries'
          ? value.split(',').filter(Boolean)
          : value
      }
      const edited =
        schema instanceof z.ZodOptional
          ? z.nullish(schema.unwrap())
          : z.optional(schema instanceof z.ZodDefault ? schema.unwrap() : schema)
      return [key, likeField(edited, schema, { current, advanced: false })]
    }),
  )

/** Create, edit and remove for a resource that has a form. */
export function formRunbooksOf(resource: Resource): Runbook[] {
  if (!resource.form) return []
  const { titles, id, fields } = resource.form
  const given = { [resource.idKey]: likeField(id.clone(), id, { given: true }) }
  return [
    defineOperation(resource, 'create', {
      input: z.object({ [resource.idKey]: id, ...fields }),
      form: { title: titles.create },
    }),
    defineOperation(resource, 'edit', {
      input: z.object({ ...given, ...editableFields(resource, fields) }),
      form: { title: titles.edit },
    }),
    defineOperation(resource, 'remove', { input: z.object(given).describe(`Remove one ${nounOf(resource).en}`) }),
  ]
}
