import { z } from 'zod'

/** A field of a request that has no influence on the change. */
export type IgnoredField = {
  name: string
  /** The names and indexes that lead to it, such as `['input']`. */
  parents: readonly (string | number)[]
  value: unknown
  /** The names that are valid in its place. They include `name` if the field is known but has no effect. */
  validNames: readonly string[]
}

export const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** The fields, at any depth, that the schema drops from a value. */
export function unknownFields(
  schema: z.core.$ZodType,
  value: unknown,
  parents: IgnoredField['parents'] = [],
): IgnoredField[] {
  if (typeof value !== 'object' || value === null) return []
  const inner = innerSchema(schema, value)
  if (inner) return unknownFields(inner, value, parents)
  if (schema instanceof z.ZodArray || schema instanceof z.ZodRecord) {
    const itemSchema = schema instanceof z.ZodArray ? schema.element : schema.valueType
    return Object.entries(value).flatMap(([key, item]) => unknownFields(itemSchema, item, [...parents, key]))
  }
  if (!(schema instanceof z.ZodObject) || !isRecord(value)) return []
  const shape = new Map<string, z.core.$ZodType>(Object.entries(schema.shape))
  const validNames = [...shape.keys()]
  return Object.entries(value).flatMap(([name, item]) => {
    const itemSchema = shape.get(name) ?? schema.def.catchall
    return itemSchema ? unknownFields(itemSchema, item, [...parents, name]) : { name, parents, value: item, validNames }
  })
}

function innerSchema(schema: z.core.$ZodType, value: unknown): z.core.$ZodType | undefined {
  if (schema instanceof z.ZodUnion) return schema.options.find((option) => z.safeParse(option, value).success)
  if (schema instanceof z.ZodPipe) return schema.in
  const isWrapper = schema instanceof z.ZodOptional || schema instanceof z.ZodNullable || schema instanceof z.ZodDefault
  return isWrapper ? schema.unwrap() : undefined
}
