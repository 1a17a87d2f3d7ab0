/**
 * Looks up a user-chosen name safely. `record[name]` would return a function for a node, storage or bridge called
 * `constructor` or `valueOf`.
 */
export const getOwnProperty = <Value>(record: Readonly<Record<string, Value>>, name: string): Value | undefined =>
  Object.hasOwn(record, name) ? record[name] : undefined
