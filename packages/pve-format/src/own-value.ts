/**
 * The entry for a name that users choose. `record[name]` would find a function for a node, storage or bridge that is
 * called `constructor` or `valueOf`.
 */
export const ownValue = <Value>(record: Readonly<Record<string, Value>>, name: string): Value | undefined =>
  Object.hasOwn(record, name) ? record[name] : undefined
