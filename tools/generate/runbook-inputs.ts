import { findRunbook, batchRunbookId, runbooks } from '@steward/runbooks'
import { z } from 'zod'

type Schema = z.core.JSONSchema._JSONSchema

/** The TypeScript type for a JSON schema. Optional fields also accept undefined, as they do in zod. */
function typeOf(schema: Schema | undefined): string {
  if (typeof schema !== 'object') return 'unknown'
  const literals = schema.enum ?? ('const' in schema ? [schema.const] : null)
  if (literals) return literals.map((value) => JSON.stringify(value)).join(' | ')
  const options = schema.anyOf ?? schema.oneOf
  if (options) return [...new Set(options.map(typeOf))].join(' | ')
  if (Array.isArray(schema.type)) return schema.type.map((type) => typeOf({ ...schema, type })).join(' | ')
  switch (schema.type) {
    case undefined:
      return 'unknown'
    case 'integer':
      return 'number'
    case 'array':
      return `ReadonlyArray<${Array.isArray(schema.items) ? 'unknown' : typeOf(schema.items)}>`
    case 'object':
      return objectTypeOf(schema)
    default:
      return schema.type
  }
}

const orUndefined = (type: string): string => (type === 'unknown' ? type : `${type} | undefined`)

function objectTypeOf({ properties, required = [], additionalProperties }: z.core.JSONSchema.JSONSchema): string {
  if (!properties) return `{ [key: string]: ${typeOf(additionalProperties)} }`
  const fields = Object.entries(properties).map(([name, field]) => {
    const key = /^\w+$/.test(name) ? name : JSON.stringify(name)
    return required.includes(name) ? `${key}: ${typeOf(field)}` : `${key}?: ${orUndefined(typeOf(field))}`
  })
  return `{ ${fields.join('; ')} }`
}

/**
 * The id and input type of every runbook, as a file without imports. Inferring them from the registry would be
 * circular, because runbooks refer to each other.
 */
export function runbookInputs(): string {
  const ids = [...runbooks.map(({ id }) => id), batchRunbookId].toSorted()
  const inputOf = (id: string) =>
    typeOf(z.toJSONSchema(findRunbook(id)?.input ?? z.unknown(), { io: 'input', unrepresentable: 'any' }))
  return [
    '// Written by `pnpm generate` from the schemas in packages/runbooks.',
    'export type RunbookInputs = {',
    ...ids.map((id) => `  '${id}': ${inputOf(id)}`),
    '}',
    '',
  ].join('\n')
}
