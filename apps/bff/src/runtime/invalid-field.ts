import type { ErrorBody } from '@steward/contracts'

/** The parts of a zod issue that explain it. `path` is the field's path, joined with dots. */
export type FieldIssue = {
  path: string
  code: string
  message?: string | undefined
  origin?: unknown
  minimum?: unknown
  maximum?: unknown
  inclusive?: unknown
}

/** Turns a schema violation into a translatable reason that names the field. */
export function reasonForIssue(issue: FieldIssue): NonNullable<ErrorBody['reason']> {
  const { code, origin, minimum: min, maximum: max } = issue
  // Keys of records come from the client, and may be of any length.
  const name = issue.path.slice(0, 100)
  if (code === 'invalid_type' && issue.message?.endsWith('received undefined'))
    return { key: 'field-missing', params: { name } }
  if (code === 'invalid_value') return { key: 'field-choice', params: { name } }
  if (code === 'too_small' && typeof min === 'number' && issue.inclusive !== false) {
    if (origin !== 'string' && origin !== 'array') return { key: 'field-too-small', params: { name, min } }
    if (min === 1) return { key: 'field-missing', params: { name } }
    return { key: 'field-too-short', params: { name, min } }
  }
  if (code === 'too_big' && typeof max === 'number' && issue.inclusive !== false) {
    const key = origin === 'string' ? 'field-too-long' : origin === 'array' ? 'field-too-many' : 'field-too-large'
    return { key, params: { name, max } }
  }
  return { key: 'field-invalid', params: { name } }
}
