import type { Patch, RowChange } from '@steward/contracts'

/** Compares two states of a list field by field. Returns null if nothing changed. */
export function diffRows<Row extends { id: string }>(
  before: ReadonlyMap<string, Row>,
  after: ReadonlyMap<string, Row>,
): Pick<Patch<Row>, 'added' | 'changed' | 'removed'> | null {
  const added: Row[] = []
  const changed: RowChange<Row>[] = []
  const removed: string[] = []
  for (const [id, row] of after) {
    const held = before.get(id)
    if (!held) added.push(row)
    else {
      const change = diffRow(held, row)
      if (change) changed.push(change)
    }
  }
  for (const id of before.keys()) if (!after.has(id)) removed.push(id)
  return added.length + changed.length + removed.length === 0 ? null : { added, changed, removed }
}

function diffRow<Row extends { id: string }>(before: Row, after: Row): RowChange<Row> | null {
  if (before === after) return null
  let change: RowChange<Row> | null = null
  for (const key in after) {
    if (same(before[key], after[key])) continue
    // A change starts with the id alone; TypeScript cannot see that Partial<Row> allows that for every Row.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    change ??= { id: after.id } as RowChange<Row>
    Object.assign(change, { [key]: after[key] })
  }
  return change
}

/** Compares by content, because arrays and objects such as a guest's address are rebuilt for each cluster state. */
function same(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (!isObject(a) || !isObject(b) || Array.isArray(a) !== Array.isArray(b)) return false
  const keys = Object.keys(a)
  return keys.length === Object.keys(b).length && keys.every((key) => Object.hasOwn(b, key) && same(a[key], b[key]))
}

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null

/**
 * Reuses the previous objects for unchanged rows, and the previous list if nothing changed, so that later comparisons
 * can be by reference.
 */
export function reuseUnchangedRows<Row extends { id: string }>(
  before: ReadonlyMap<string, Row>,
  after: ReadonlyMap<string, Row>,
): ReadonlyMap<string, Row> {
  if (before === after) return before
  let same = before.size === after.size
  const kept: Row[] = []
  for (const [id, row] of after) {
    const held = before.get(id)
    if (held === row) continue
    if (held && diffRow(held, row) === null) kept.push(held)
    else same = false
  }
  if (same) return before
  if (kept.length === 0) return after
  const rows = new Map(after)
  for (const row of kept) rows.set(row.id, row)
  return rows
}

/** Whether two lists have the same rows, apart from these fields. */
export function isSameExceptFields<Row extends object>(
  fields: ReadonlySet<string>,
  before: ReadonlyMap<string, Row>,
  after: ReadonlyMap<string, Row>,
): boolean {
  if (before.size !== after.size) return false
  for (const [id, row] of after) {
    const held = before.get(id)
    if (held === undefined) return false
    if (held === row) continue
    for (const key in row) if (!same(held[key], row[key]) && !fields.has(key)) return false
  }
  return true
}
