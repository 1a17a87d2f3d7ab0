import type { JsonSchema, OpenApiDocument } from '@steward/contracts/openapi'
import type { Translate } from './strings.ts'

/** The input of each runbook of the server, by ID, with references resolved. */
export function runbooksIn({ components: { schemas } }: OpenApiDocument): Map<string, JsonSchema> {
  const resolve = (schema: unknown): JsonSchema =>
    JSON.parse(JSON.stringify(schema), (_, value) =>
      typeof value?.$ref === 'string' ? { ...resolve(schemas[value.$ref.split('/').at(-1)]), ...value } : value,
    )
  return new Map(
    (schemas['RunRequest']?.oneOf ?? []).map((request) => {
      const fields = fieldsOf(request)
      return [String(fields.get('runbook')?.const), resolve(fields.get('input'))]
    }),
  )
}

/** The alternatives of a union; for any other schema, itself. */
export function variantsOf(schema: JsonSchema): JsonSchema[] {
  if (Array.isArray(schema.type)) return schema.type.map((type) => ({ ...schema, type }))
  return (schema.anyOf ?? schema.oneOf)?.flatMap(variantsOf) ?? [schema]
}

/** A field that several variants have may take the values of each. */
export function fieldsOf(schema: JsonSchema): Map<string, JsonSchema> {
  const fields = new Map<string, JsonSchema>()
  for (const [name, field] of variantsOf(schema).flatMap(({ properties = {} }) => Object.entries(properties))) {
    const earlier = fields.get(name)
    fields.set(name, earlier ? { ...earlier, anyOf: [earlier, toSchema(field)] } : toSchema(field))
  }
  return fields
}

/** Instead of its text, a password also takes the reference that a plan returns. */
export const isSecret = (schema: JsonSchema): boolean =>
  variantsOf(schema).some(({ type }) => type === 'string') && fieldsOf(schema).has('secret')

export function formatRunbooks(runbooks: ReadonlyMap<string, JsonSchema>): string[] {
  const width = Math.max(...[...runbooks.keys()].map((id) => id.length))
  return [...runbooks].map(([id, { description = '' }]) => `${id.padEnd(width)}  ${description.split(/(?<=\.)\s/)[0]}`)
}

function typeOf(schema: JsonSchema): string {
  if (isSecret(schema)) return 'string (--input)'
  const types = variantsOf(schema).flatMap((variant) => {
    if (variant.type === 'array') return `${typeOf(toSchema(variant.items))},…`
    if (variant.type === 'boolean') return ['true', 'false']
    return variant.enum?.map(String) ?? String(variant.const ?? variant.type ?? 'YAML')
  })
  return [...new Set(types)].join('|')
}

export function formatFields(schema: JsonSchema, t: Translate, prefix = ''): string[] {
  return [...fieldsOf(schema)].flatMap(([name, field]) => {
    const head = [`  ${prefix}${name}=${typeOf(field)}`]
    if (variantsOf(schema).every(({ required }) => required?.includes(name))) head.push(`(${t('required')})`)
    if (field.default !== undefined) head.push(`(${t('default', { value: JSON.stringify(field.default) })})`)
    const lines = [head.join('  ')]
    if (field.description) lines.push(`      ${field.description}`)
    return isSecret(field) ? lines : [...lines, ...formatFields(field, t, `${prefix}${name}.`)]
  })
}

/** JSON Schema also allows `true` and tuples, which say nothing about a single value. */
export const toSchema = (given: JsonSchema['items']): JsonSchema =>
  typeof given === 'object' && !Array.isArray(given) ? given : {}
