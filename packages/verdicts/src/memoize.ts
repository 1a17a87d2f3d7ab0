/**
 * Cached results per object, indexed by the number of the memoized function. All functions share one WeakMap, because
 * each map costs garbage collection time.
 */
const made = new WeakMap<object, unknown[]>()
let makers = 0
const nothing: readonly never[] = Object.freeze([])

/**
 * Memoizes a function for as long as its argument object exists. Readings are replaced, never mutated, and many rules
 * need the same results: with thousands of guests, reparsing their configurations for each rule would dominate the run
 * time.
 */
export function memoizeByObject<Key extends object, Value>(make: (key: Key) => Value): (key: Key) => Value {
  const maker = makers
  makers += 1
  return (key) => {
    let held = made.get(key)
    if (held === undefined) made.set(key, (held = []))
    if (!(maker in held)) held[maker] = trimArrayCapacity(make(key))
    // Only this function stores values at this index, so the type is known.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    return held[maker] as Value
  }
}

/**
 * Trims an array to its length. V8 reserves 17 slots for an array that grew by pushing, and each guest has several
 * arrays, mostly with one entry or none.
 */
export const trimArrayCapacity = <Value>(value: Value): Value | readonly unknown[] =>
  Array.isArray(value) ? (value.length === 0 ? nothing : value.slice()) : value

/** Memoizes a function of two objects for as long as both exist. */
export function memoizeByObjectPair<A extends object, B extends object, Value>(
  make: (a: A, b: B) => Value,
): (a: A, b: B) => Value {
  const ofFirst = memoizeByObject((a: A) => {
    let last: { b: B; value: Value } | null = null
    return (b: B) => {
      if (last?.b !== b) last = { b, value: make(a, b) }
      return last.value
    }
  })
  return (a, b) => ofFirst(a)(b)
}
