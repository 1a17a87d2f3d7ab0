/** The fields of an unknown JSON value; none if it is not an object. */
export type JsonFields = Readonly<Record<string, unknown>>

const isFields = (value: unknown): value is JsonFields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

export const jsonFieldsOf = (value: unknown): JsonFields => (isFields(value) ? value : {})

export const stringField = (fields: JsonFields, name: string): string | undefined => {
  const value = fields[name]
  return typeof value === 'string' ? value : typeof value === 'number' ? String(value) : undefined
}

export const numberField = (fields: JsonFields, name: string): number | undefined => {
  const value = fields[name]
  return typeof value === 'number' ? value : typeof value === 'string' && value !== '' ? Number(value) : undefined
}

export const arrayField = (fields: JsonFields, name: string): readonly unknown[] => {
  const value = fields[name]
  return Array.isArray(value) ? value : []
}
