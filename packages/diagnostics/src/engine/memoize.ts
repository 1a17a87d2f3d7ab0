/**
 * Results for each object, by the number of the function that made them. One map for all functions, because each one
 * costs the garbage collector time.
 */
const made = new WeakMap<object, unknown[]>()
let makers = 0
const nothing: readonly never[] = Object.freeze([])

/**
 * Caches a result for as long as its object exists. Readings are replaced, never changed, and many rules need the same
 * results: with thousands of guests, parsing their configurations again for each rule would take most of the time.
 */
export function remember<Key extends object, Value>(make: (key: Key) => Value): (key: Key) => Value {
  const maker = makers
  makers += 1
  return (key) => {
    let held = made.get(key)
    if (held === undefined) made.set(key, (held = []))
    if (!(maker in held)) held[maker] = compact(make(key))
    // Only this function stores values under this number.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    return held[maker] as Value
  }
}

/** A list that was filled step by step has room for 17 entries. Each guest has several lists, mostly of one or none. */
export const compact = <Value>(value: Value): Value | readonly unknown[] =>
  Array.isArray(value) ? (value.length === 0 ? nothing : value.slice()) : value

/** The same for results that depend on two objects. */
export function rememberBoth<A extends object, B extends object, Value>(
  make: (a: A, b: B) => Value,
): (a: A, b: B) => Value {
  const ofFirst = remember((a: A) => {
    let last: { b: B; value: Value } | null = null
    return (b: B) => {
      if (last?.b !== b) last = { b, value: make(a, b) }
      return last.value
    }
  })
  return (a, b) => ofFirst(a)(b)
}
