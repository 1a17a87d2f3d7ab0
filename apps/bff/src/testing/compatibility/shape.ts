/**
 * The structure of a reply that API clients rely on: the fields with their types, and the values of enum-like fields.
 */
export type ResponseShape = {
  types: string[]
  /** The values seen in a field that names a kind or a state. */
  words?: string[]
  fields?: Record<string, ResponseShape>
  /** Fields that were sometimes missing. */
  sometimes?: string[]
  /** The items of a list, or of an object whose keys are data. */
  items?: ResponseShape
}

const named = new Set(
  'kind state status severity mode code outcome level verdict setup area unit purpose reading profile'.split(' '),
)

export function responseShapeOf(value: unknown, name = ''): ResponseShape {
  if (value === null) return { types: ['null'] }
  if (Array.isArray(value)) return { types: ['list'], ...itemsOf(value, name) }
  if (typeof value !== 'object')
    return { types: [typeof value], ...(named.has(name) && typeof value === 'string' && { words: [value] }) }
  const entries = Object.entries(value)
  // Keys such as guests' numbers or paths are data, not names.
  if (entries.some(([key]) => !/^[a-z]\w*$/i.test(key)))
    return {
      types: ['map'],
      ...itemsOf(
        entries.map(([, part]) => part),
        name,
      ),
    }
  return {
    types: ['object'],
    fields: Object.fromEntries(entries.map(([key, part]) => [key, responseShapeOf(part, key)])),
  }
}

function itemsOf(values: readonly unknown[], name: string): Pick<ResponseShape, 'items'> {
  const [first, ...others] = values.map((value) => responseShapeOf(value, name))
  return first ? { items: others.reduce(mergeShapes, first) } : {}
}

const union = (first: readonly string[] = [], other: readonly string[] = []) =>
  [...new Set([...first, ...other])].toSorted()

export function mergeShapes(shape: ResponseShape, other: ResponseShape): ResponseShape {
  const merged: ResponseShape = { types: union(shape.types, other.types) }
  if (shape.words ?? other.words) merged.words = union(shape.words, other.words)
  const items = shape.items && other.items ? mergeShapes(shape.items, other.items) : (shape.items ?? other.items)
  if (items) merged.items = items
  if (!shape.fields || !other.fields) {
    const only = shape.fields ? shape : other
    return {
      ...merged,
      ...(only.fields && { fields: only.fields }),
      ...(only.sometimes && { sometimes: only.sometimes }),
    }
  }
  const sometimes = union(shape.sometimes, other.sometimes)
  merged.fields = {}
  for (const name of union(Object.keys(shape.fields), Object.keys(other.fields))) {
    const [here, there] = [shape.fields[name], other.fields[name]]
    if (here && there) merged.fields[name] = mergeShapes(here, there)
    else {
      const held = here ?? there
      if (held) merged.fields[name] = held
      sometimes.push(name)
    }
  }
  if (sometimes.length > 0) merged.sometimes = union(sometimes)
  return merged
}

/**
 * The differences that would break a client written for the former shape; new fields do not. `wordsToo`: also compare
 * enum values, except in lists that are still filling, where the kinds depend on chance.
 */
export function findBreakingChanges(
  former: ResponseShape,
  now: ResponseShape,
  wordsToo: boolean,
  place = '',
): string[] {
  const lost: string[] = []
  // A list that was always empty does not show the type of its items.
  const isKnown = former.types.some((type) => type !== 'null')
  const strange = isKnown ? now.types.filter((type) => !former.types.includes(type)) : []
  if (strange.length > 0) lost.push(`${place}: ${strange.join(', ')} instead of ${former.types.join(', ')}`)
  for (const word of wordsToo ? (former.words ?? []) : [])
    if (!now.words?.includes(word)) lost.push(`${place}: no "${word}"`)
  for (const [name, held] of Object.entries(former.fields ?? {})) {
    const present = now.fields?.[name]
    const isRarer = (now.sometimes?.includes(name) ?? false) && !(former.sometimes?.includes(name) ?? false)
    if (now.fields && (!present || isRarer)) lost.push(`${place}.${name}: ${present ? 'not always there' : 'gone'}`)
    if (present) lost.push(...findBreakingChanges(held, present, wordsToo, `${place}.${name}`))
  }
  if (former.items && now.items) lost.push(...findBreakingChanges(former.items, now.items, wordsToo, `${place}[]`))
  else if (former.items && ['', '.rows'].includes(place)) lost.push(`${place}: empty`)
  return lost
}
