/** About this many characters are parsed at a time. */
const sliceLength = 64 * 1024
const begin = '{"data":['
const end = ']}'

/**
 * Parses a reply that is just a list of objects in slices, and passes each row through `keepRow`. Parsed in one go,
 * thousands of rows would be promoted to V8's old generation, and collecting them costs more than parsing them. Returns
 * null for any other reply.
 */
export function parseRows(body: string, keepRow: (row: unknown) => unknown): { data: unknown[] } | null {
  if (!body.startsWith(begin) || !body.endsWith(end)) return null
  const data: unknown[] = []
  const last = body.length - end.length
  let from = begin.length
  try {
    while (from < last) {
      // A split inside a string or nested list would leave an open quote or bracket, which JSON.parse rejects.
      const border = body.indexOf('},{', from + sliceLength)
      const to = border < 0 ? last : border + 1
      const rows: unknown = JSON.parse(`[${body.slice(from, to)}]`)
      if (!Array.isArray(rows)) return null
      for (const row of rows) data.push(keepRow(row))
      from = to + 1
    }
  } catch {
    return null
  }
  return { data }
}
