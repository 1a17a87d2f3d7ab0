import * as z from 'zod'
import type { Runbook } from '../define-runbook.ts'
import type { Field } from '../form/field-types.ts'
import { takesPreset } from '../form/presets.ts'
import { fieldOf } from '../form/fields.ts'
import { resources } from '../lists/resources.ts'
import { describeConditions } from './conditions.ts'
import { describeField, englishOf, joinSentences, unitOf } from './describe-field.ts'
import { inputExamples } from './examples.ts'
import { commonFieldNotes, inputNotes, type FieldNotes } from './notes.ts'
import { omissionNotesOf } from './omitted-fields.ts'

type JsonSchema = z.core.JSONSchema.JSONSchema

/**
 * The JSON Schema of a runbook's input for the OpenAPI document. Descriptions come from its form, from `.describe()`,
 * and from `notes.ts`.
 */
export function describeInput({ id, form, input }: Pick<Runbook, 'id' | 'form' | 'input'>): JsonSchema {
  const schema = toJsonSchema(input)
  addFormRules(schema, input)
  const [summary, notes = {}] = inputNotes[id] ?? []
  addNotes(schema, notes)
  addNotes(schema, omissionNotesOf(id))
  addListDefaults(schema, id)
  const title = form && englishOf(form.title).replace('{{name}}', 'a guest')
  const description = joinSentences([summary ?? schema.description ?? title])
  const example = inputExamples[id]
  return { ...schema, description, ...(example && { examples: [example] }) }
}

function toJsonSchema(input: z.ZodType): JsonSchema {
  const { $schema: _, ...schema } = z.toJSONSchema(input, {
    io: 'input',
    unrepresentable: 'any',
    override({ zodSchema, jsonSchema }) {
      if (jsonSchema.minimum === Number.MIN_SAFE_INTEGER) delete jsonSchema.minimum
      if (jsonSchema.maximum === Number.MAX_SAFE_INTEGER) delete jsonSchema.maximum
      delete jsonSchema.readOnly
      const field = fieldOf(zodSchema)
      if (!field) return
      jsonSchema.description ??= describeField(field)
      if (unitOf(field)) jsonSchema['x-unit'] = unitOf(field)
    },
  })
  // Fields that share a zod schema must not share their descriptions.
  return JSON.parse(JSON.stringify(schema))
}

/** Adds what a form shows by its behaviour: when a field applies, and what leaving it out means. */
function addFormRules({ properties = {}, required = [] }: JsonSchema, input: z.ZodType): void {
  const shape: Readonly<Record<string, z.core.$ZodType>> = input instanceof z.ZodObject ? input.shape : {}
  const fields = new Map<string, Field>()
  for (const [name, schema] of Object.entries(shape)) {
    const field = fieldOf(schema)
    if (field) fields.set(name, field)
  }
  for (const [name, field] of fields) {
    const property = properties[name]
    if (typeof property !== 'object') continue
    const isPreset = !required.includes(name) && takesPreset(field) && !field.current
    if (isPreset) delete property.default
    const isUnchanged = field.current && !field.none && !required.includes(name) && !('default' in property)
    const isNullable = property.anyOf?.some(({ type }) => type === 'null')
    property.description = joinSentences([
      // A script cannot leave a field empty as a form can.
      property.description?.replace(/\b(?:Leave e|E)mpty(?::| for)/, isNullable ? '`null`:' : 'Default:'),
      ...describeConditions(field, fields),
      isPreset && !field.none && describePreset(field),
      isUnchanged && 'Default: the current value',
      isNullable && (field.current ?? field.clears) && '`null` removes the setting',
    ])
    for (const option of property.anyOf ?? []) delete option.description
  }
}

const describePreset = ({ initial, suggest }: Field): string =>
  initial && !suggest
    ? `Default: ${String(initial(0))}`
    : 'Default: as in the form, which is the current value in an edit. The plan’s `input` shows it'

/** A new entry of a list gets PVE's defaults. */
function addListDefaults({ properties = {}, required = [] }: JsonSchema, id: string): void {
  const list = resources.find(({ kind }) => id === `${kind}-create`)
  for (const [name, field] of list ? Object.entries(properties) : []) {
    if (typeof field !== 'object' || required.includes(name) || 'default' in field) continue
    if (field.description?.includes('Default:')) continue
    field.description = joinSentences([field.description, `Default: ${list?.defaults?.[name] ?? 'none'}`])
  }
}

/** Every field of a schema with its path, such as `changes.key`. Items of arrays and records add nothing to a path. */
export function listFields(schema: JsonSchema, prefix = ''): [path: string, field: JsonSchema][] {
  const members = [schema.items, schema.additionalProperties, schema.anyOf, schema.oneOf].flat()
  return [
    ...Object.entries(schema.properties ?? {}).flatMap(([name, field]): [string, JsonSchema][] =>
      typeof field === 'object' ? [[prefix + name, field], ...listFields(field, `${prefix}${name}.`)] : [],
    ),
    ...members.flatMap((member) => (typeof member === 'object' ? listFields(member, prefix) : [])),
  ]
}

function addNotes(schema: JsonSchema, notes: FieldNotes): void {
  for (const [path, field] of listFields(schema)) {
    const note = notes[path] ?? (field.description ? undefined : commonFieldNotes[path.split('.').at(-1) ?? ''])
    if (note === undefined) continue
    const { text, unit } = typeof note === 'string' ? { text: note, unit: undefined } : note
    field.description = joinSentences([field.description, text])
    if (unit) field['x-unit'] = unit
  }
}
