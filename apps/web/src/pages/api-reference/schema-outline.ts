import type { JsonSchema } from '@steward/contracts/openapi'

export type NamedSchemas = Readonly<Record<string, JsonSchema>>
export type SchemaField = { name: string; isRequired: boolean; schema: JsonSchema }

/** What can be expanded below a schema: the fields that are always there, and alternatives with further ones. */
export type Outline = { fields: SchemaField[]; variants: { label: string; schema: JsonSchema }[] }

const asSchema = (value: JsonSchema | boolean | unknown[] | undefined): JsonSchema =>
  typeof value === 'object' && !Array.isArray(value) ? value : {}
const nameOf = ({ $ref }: JsonSchema) => $ref?.split('/').at(-1)
const optionsOf = ({ oneOf, anyOf }: JsonSchema) => oneOf ?? anyOf
const literalsOf = (schema: JsonSchema) => schema.enum ?? ('const' in schema ? [schema.const] : null)

/** A schema's type in the notation of TypeScript. Objects keep their names; enums are spelled out. */
export function typeLabel(schema: JsonSchema, named: NamedSchemas): string {
  const name = nameOf(schema)
  if (name !== undefined) {
    const target = named[name] ?? {}
    return target.enum || target.type === 'string' ? typeLabel(target, named) : name
  }
  const literals = literalsOf(schema)
  if (literals) return literals.map((value) => JSON.stringify(value)).join(' | ')
  const options = optionsOf(schema)
  if (options) return [...new Set(options.map((option) => typeLabel(option, named)))].join(' | ')
  if (schema.type === 'array') {
    const item = typeLabel(asSchema(schema.items), named)
    return item.includes(' | ') ? `(${item})[]` : `${item}[]`
  }
  if (typeof schema.additionalProperties === 'object' && !schema.properties)
    return `Record<string, ${typeLabel(schema.additionalProperties, named)}>`
  return schema.allOf ? 'object' : [schema.type ?? 'any'].flat().join(' | ')
}

/** The limits and the default of a value, by their keywords in JSON Schema. */
export const limitsOf = (schema: JsonSchema): string[] =>
  (['minimum', 'maximum', 'minLength', 'maxLength', 'minItems', 'maxItems', 'pattern', 'default'] as const).flatMap(
    (keyword) => {
      const value = schema[keyword]
      return value === undefined ? [] : `${keyword}: ${keyword === 'pattern' ? schema.pattern : JSON.stringify(value)}`
    },
  )

export const descriptionOf = (schema: JsonSchema, named: NamedSchemas): string | undefined =>
  schema.description ?? named[nameOf(optionsOf(schema)?.[0] ?? schema) ?? '']?.description

export const examplesOf = (schema: JsonSchema, named: NamedSchemas): string[] =>
  (named[nameOf(schema) ?? '']?.examples ?? []).map((example) => JSON.stringify(example))

/** Looks through references, arrays, records and `null` for the objects that a schema describes. */
export function outlineOf(schema: JsonSchema, named: NamedSchemas): Outline {
  const name = nameOf(schema)
  if (name !== undefined) return outlineOf(named[name] ?? {}, named)
  if (schema.allOf) {
    const outlines = schema.allOf.map((member) => outlineOf(member, named))
    return { fields: outlines.flatMap(({ fields }) => fields), variants: outlines.flatMap(({ variants }) => variants) }
  }
  if (schema.properties) {
    const fields = Object.entries(schema.properties).map(([key, field]) => ({
      name: key,
      isRequired: schema.required?.includes(key) ?? false,
      schema: asSchema(field),
    }))
    return { fields, variants: [] }
  }
  const inner = schema.items ?? schema.additionalProperties
  if (inner) return outlineOf(asSchema(inner), named)
  const objects = (optionsOf(schema) ?? []).filter((option) => !isEmptyOutline(outlineOf(option, named)))
  const [only, second] = objects
  if (only && !second) return outlineOf(only, named)
  return { fields: [], variants: objects.map((option) => ({ label: variantLabel(option, named), schema: option })) }
}

export const isEmptyOutline = ({ fields, variants }: Outline) => fields.length + variants.length === 0

/** Labels a variant by its name, by the field that selects it, or else by its first fields. */
function variantLabel(schema: JsonSchema, named: NamedSchemas): string {
  const { fields } = outlineOf(schema, named)
  const tag = fields.find((field) => literalsOf(field.schema))
  const firstNames = fields.slice(0, 4).map(({ name }) => name)
  return nameOf(schema) ?? (tag ? `${tag.name}: ${typeLabel(tag.schema, named)}` : firstNames.join(', '))
}
