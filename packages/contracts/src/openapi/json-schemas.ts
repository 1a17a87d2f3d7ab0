import { z } from 'zod'
import type { JsonSchema } from './types.ts'

export const schemaRef = (name: string) => ({ $ref: `#/components/schemas/${name}` })

/** Removes keywords that say nothing about the JSON, or that mean something else in OpenAPI. */
function simplify({ jsonSchema: schema }: { jsonSchema: z.core.JSONSchema.BaseSchema }): void {
  if (schema.minimum === Number.MIN_SAFE_INTEGER) delete schema.minimum
  if (schema.maximum === Number.MAX_SAFE_INTEGER) delete schema.maximum
  if (JSON.stringify(schema.propertyNames) === '{"type":"string"}') delete schema.propertyNames
  // Zod's `readonly()` only concerns TypeScript, but generators would leave such fields out of requests.
  delete schema.readOnly
}

type Converted = Record<string, JsonSchema>

/**
 * Converts schemas to JSON Schema. Wherever one of the `named` schemas is used, it is replaced by a reference. Objects
 * allow unknown fields, because later releases may add some.
 */
export function toJsonSchemas(
  named: Readonly<Record<string, z.ZodType>>,
  own: readonly { key: string; schema: z.ZodType }[],
): { named: Converted; own: Converted } {
  const registry = z.registry<{ id: string }>()
  const aliases: Converted = {}
  for (const [id, schema] of Object.entries(named)) {
    const known = registry.has(schema) && registry.get(schema)
    if (known) aliases[id] = schemaRef(known.id)
    else registry.add(schema, { id })
  }
  // The wrapper keeps the other schemas out of the registry, where they would become the targets of references.
  registry.add(z.object(Object.fromEntries(own.map(({ key, schema }) => [key, schema]))), { id: 'wrapper' })
  const { wrapper, ...schemas } = z.toJSONSchema(registry, {
    io: 'input',
    unrepresentable: 'any',
    uri: (id) => schemaRef(id).$ref,
    override: simplify,
  }).schemas
  for (const schema of Object.values(schemas)) {
    delete schema.$schema
    delete schema.$id
  }
  const fields = Object.entries(wrapper?.properties ?? {})
  return {
    named: { ...schemas, ...aliases },
    own: Object.fromEntries(fields.flatMap(([key, field]) => (typeof field === 'object' ? [[key, field]] : []))),
  }
}
