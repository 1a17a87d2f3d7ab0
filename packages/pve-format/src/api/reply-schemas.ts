import * as z from 'zod'

// How replies are parsed:
// - Unknown keys are dropped, because PVE adds keys in minor releases.
// - A key that is absent or null is absent in the output.
// - Flags become 0 | 1, also from "0", "1", true and false. An absent flag does not always mean "no".
// - Numbers may arrive as strings ("0.00", "1"), because Perl does not distinguish them; they become numbers.
// - Strings may arrive as numbers for the same reason; they become strings.
// - States and types are plain strings, so that a new state does not make a whole list unreadable.

const decimal = /^\s*-?\d+(\.\d+)?([eE][+-]?\d+)?\s*$/

/** A number, which PVE may send as a string. */
export const numeric = z.union([z.number(), z.string().regex(decimal).transform(Number)])

/** A string, which PVE may send as a number. */
export const text = z.union([z.string(), z.number().transform(String)])

/** PVE's boolean: 0 or 1. */
export const flag = z.union([
  z.literal(0),
  z.literal(1),
  z.literal(['0', '1']).transform((value): 0 | 1 => (value === '1' ? 1 : 0)),
  z.literal('').transform((): 0 | 1 => 0),
  z.boolean().transform((value): 0 | 1 => (value ? 1 : 0)),
])

const absent = z.null().transform(() => undefined)

/** A key that may be absent; null counts as absent. */
export const optionalKey = <S extends z.ZodType>(schema: S) => z.union([schema, absent]).optional()

/**
 * A list in which one odd row does not make the others unreadable. An optional key with an unexpected value counts as
 * absent, and a row without its required keys is left out. If no row can be read, or very many cannot, the reply is not
 * this list at all. Use `z.array` where a missing row would be worse than an error, as for votes.
 */
export const tolerantList = <R extends z.ZodType>(row: R) => rowsOf(row, () => false)

/**
 * A long list whose rows nearly always have the plain types. Each row is first checked against `plain`; only a
 * different one goes through the tolerant `row`, which normalizes it or reports the error. For thousands of rows with
 * unions, this saves most of the time.
 */
export function fastTolerantList<R extends z.ZodType>(plain: Readonly<Record<string, 'string' | 'number'>>, row: R) {
  const kinds = new Map(Object.entries(plain))
  return rowsOf(row, (value) => isPlain(value, kinds))
}

function rowsOf<R extends z.ZodType>(row: R, isFineAsItIs: (value: unknown) => boolean) {
  return z.array(z.unknown()).transform((rows, context): z.output<R>[] => {
    const fine: z.output<R>[] = []
    const odd: { index: number; error: z.ZodError }[] = []
    for (const [index, value] of rows.entries()) {
      if (isFineAsItIs(value)) {
        // `plain` only contains types that `row` does not change, which the tests check.
        // oxlint-disable-next-line typescript/no-unsafe-type-assertion
        fine.push(value as z.output<R>)
        continue
      }
      const parsed = row.safeParse(value)
      const repaired = parsed.success ? parsed : row.safeParse(withoutKeys(value, parsed.error))
      if (repaired.success) fine.push(repaired.data)
      else if (parsed.error) odd.push({ index, error: parsed.error })
      if (odd.length > maxOddRows) break
    }
    const [first] = odd
    if (!first || (fine.length > 0 && odd.length <= maxOddRows)) return fine
    for (const { message, path } of first.error.issues)
      context.issues.push({ code: 'custom', input: rows[first.index], message, path: [first.index, ...path] })
    return z.NEVER
  })
}

/** Checking a hundred thousand wrong rows would block the process. */
const maxOddRows = 100

function withoutKeys(value: unknown, { issues }: z.ZodError): unknown {
  if (typeof value !== 'object' || value === null) return value
  const wrong = new Set(issues.map(({ path }) => path[0]))
  return Object.fromEntries(Object.entries(value).filter(([key]) => !wrong.has(key)))
}

function isPlain(value: unknown, kinds: ReadonlyMap<string, string>): boolean {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false
  let known = 0
  for (const key in value) {
    const kind = kinds.get(key)
    if (kind === undefined) continue
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    if (typeof (value as Record<string, unknown>)[key] !== kind) return false
    known += 1
  }
  return known > 1 && 'id' in value && 'type' in value
}

/** The schema for calls that return `{"data":null}`, or whose result does not matter. */
export const ignoredReply = z.unknown().transform(() => null)

/** Describes the first schema mismatch in a reply by its path and value. */
export function describeMismatch(error: z.ZodError, data: unknown): string {
  const first = error.issues[0]
  if (!first) return 'the reply has an unexpected shape'
  const { path, expected } = deepest(first, first.path)
  const value = path.reduce<unknown>(
    (at, key) => (typeof at === 'object' && at !== null ? Reflect.get(at, key) : undefined),
    data,
  )
  return `data${path.map((key) => (typeof key === 'number' ? `[${key}]` : `.${String(key)}`)).join('')}: ${expected}, got ${shorten(value)}`
}

type Place = { path: PropertyKey[]; expected: string }

/** Unions nest their issues. The branch that got furthest points to the actual mismatch. */
function deepest(issue: z.core.$ZodIssue, path: PropertyKey[]): Place {
  const here: Place = { path, expected: issue.message.replace(/, received .*$/, '') }
  if (issue.code !== 'invalid_union') return here
  return issue.errors
    .flatMap((branch) => branch.slice(0, 1).map((inner) => deepest(inner, [...path, ...inner.path])))
    .reduce((best, place) => (place.path.length > best.path.length || best === here ? place : best), here)
}

function shorten(value: unknown): string {
  const shown = value === undefined ? 'nothing' : (JSON.stringify(value) ?? typeof value)
  return shown.length > 80 ? `${shown.slice(0, 80)}…` : shown
}
