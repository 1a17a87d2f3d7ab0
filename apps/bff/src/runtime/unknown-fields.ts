import { z } from 'zod'
import { AppError } from './app-error.ts'
import { nearestName } from './nearest-name.ts'

type Fields = Record<string, unknown>

type UnknownField = {
  /** Its name, after the names and indexes that lead to it. */
  path: readonly string[]
  /** The names that are valid in its place. */
  validNames: readonly string[]
}

/** The schema of a field that accepts anything, if the fields beside it decide what it is. */
type SchemaOfOpenField = (holder: Fields) => z.core.$ZodType | undefined

export const isRecord = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

const maxNamed = 20

/** The error for the fields, at any depth, that the schema does not have; null if there are none. */
export function unknownFieldError(schema: z.core.$ZodType, value: unknown, open?: SchemaOfOpenField): AppError | null {
  // Values are never shown, because one may be a password.
  const named = findUnknownFields(schema, value, open)
    .slice(0, maxNamed)
    .map(({ path, validNames }) => ({
      name: path.join('.').slice(0, 100),
      nearest: nearestName(path.at(-1) ?? '', validNames),
    }))
  const [first] = named
  if (!first) return null
  const { name, nearest } = first
  return new AppError('bad-input', 'The request has an unknown field.', {
    reason:
      nearest === null
        ? { key: 'field-unexpected', params: { name } }
        : { key: 'field-unknown', params: { name, nearest } },
    fields: Object.fromEntries(
      named.map((field) => [field.name, `Unknown field${field.nearest ? `. Did you mean ${field.nearest}?` : ''}`]),
    ),
  })
}

function findUnknownFields(schema: z.core.$ZodType, value: unknown, open?: SchemaOfOpenField): UnknownField[] {
  if (typeof value !== 'object' || value === null) return []
  const inner = innerSchema(schema, value)
  if (inner) return findUnknownFields(inner, value, open)
  const below = (name: string, itemSchema: z.core.$ZodType, item: unknown) =>
    findUnknownFields(itemSchema, item, open).map((field) => ({ ...field, path: [name, ...field.path] }))
  if (schema instanceof z.ZodArray || schema instanceof z.ZodRecord) {
    const itemSchema = schema instanceof z.ZodArray ? schema.element : schema.valueType
    return Object.entries(value).flatMap(([key, item]) => below(key, itemSchema, item))
  }
  if (!(schema instanceof z.ZodObject) || !isRecord(value)) return []
  const shape = new Map<string, z.core.$ZodType>(Object.entries(schema.shape))
  const validNames = [...shape.keys()]
  return Object.entries(value).flatMap(([name, item]) => {
    const itemSchema = shape.get(name) ?? schema.def.catchall
    if (item === undefined) return []
    if (!itemSchema || itemSchema instanceof z.ZodNever) return { path: [name], validNames }
    return below(name, (itemSchema instanceof z.ZodUnknown && open?.(value)) || itemSchema, item)
  })
}

function innerSchema(schema: z.core.$ZodType, value: object): z.core.$ZodType | undefined {
  if (schema instanceof z.ZodDiscriminatedUnion && isRecord(value)) {
    // The rest of the value may be invalid because of the unknown field.
    const name = schema.def.discriminator
    return schema.options.find(
      (option) => option instanceof z.ZodObject && z.safeParse(option.shape[name], value[name]).success,
    )
  }
  if (schema instanceof z.ZodUnion)
    return schema.options.find((option) => z.safeParse(option, value).success) ?? mergedObjects(schema.options)
  if (schema instanceof z.ZodPipe) return schema.in instanceof z.ZodTransform ? schema.out : schema.in
  const wrappers = [z.ZodOptional, z.ZodExactOptional, z.ZodNullable, z.ZodDefault, z.ZodReadonly]
  for (const wrapper of wrappers) if (schema instanceof wrapper) return schema.unwrap()
  return undefined
}

/** If no option fits, a name is unknown unless one of them has it. Their values are left to the union's own error. */
function mergedObjects(options: readonly z.core.$ZodType[]): z.ZodObject | undefined {
  const shapes = options.flatMap((option) => (option instanceof z.ZodObject ? [option.shape] : []))
  if (shapes.length < options.length) return undefined
  return z.object(Object.fromEntries(shapes.flatMap(Object.keys).map((name) => [name, z.unknown()])))
}
