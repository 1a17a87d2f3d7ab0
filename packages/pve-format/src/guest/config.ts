/** A guest's configuration as in its file: all values are strings. */
export type ConfigValues = Readonly<Record<string, string>>

/** Keys that consist of a name and a number, sorted by number: net0, net1, net10. */
export function sortedNumberedKeys(values: ConfigValues, keys: RegExp): string[] {
  const nameOf = (key: string) => key.replace(/\d+$/, '')
  const numberOf = (key: string) => Number(/\d+$/.exec(key)?.[0] ?? 0)
  return Object.keys(values)
    .filter((key) => keys.test(key))
    .toSorted((a, b) => (nameOf(a) === nameOf(b) ? numberOf(a) - numberOf(b) : nameOf(a) < nameOf(b) ? -1 : 1))
}
