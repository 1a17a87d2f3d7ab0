import { maskedValue } from '@steward/pve-format'

/** The queries in the fields `url` of JSON data, also as a request's parameters have them. */
function queriesIn(source: unknown): string[] {
  const found = new Set<string>()
  JSON.stringify(source, (field, value: unknown) => {
    const query = field === 'url' && typeof value === 'string' ? /\?.+/s.exec(value)?.[0] : undefined
    if (query) found.add(query).add(new URLSearchParams({ _: query }).toString().slice('_='.length))
    return value
  })
  return [...found]
}

/** A signed link has its secret in the query, under any name. Returns `value` itself if it has none of `source`'s. */
export function maskUrlQueries<Value extends object>(value: Value, source: unknown): Value {
  const queries = queriesIn(source)
  if (queries.length === 0) return value
  const json = JSON.stringify(value, (_, part: unknown) =>
    typeof part === 'string' ? queries.reduce((text, query) => text.replaceAll(query, `?${maskedValue}`), part) : part,
  )
  return json === JSON.stringify(value) ? value : JSON.parse(json)
}
