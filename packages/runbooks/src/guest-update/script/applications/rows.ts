import { plainLine, shortName } from '../frame.ts'

/** Docker prints each fact as a JSON array on a line of its own, so no name or label can pass as another fact. */
export type Row = { kind: string; values: string[]; isWhole: boolean }

const plainValue = (value: unknown) =>
  typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
    ? plainLine(String(value)).toWellFormed()
    : ''

function readRow(line: string): Row[] {
  const kind = /^\["([a-z]+)",/.exec(line)?.[1]
  if (!kind) return []
  try {
    const values: unknown[] = JSON.parse(line)
    return [{ kind, values: values.slice(1).map(plainValue), isWhole: true }]
  } catch {
    // The frame has cut it for its length.
    return [{ kind, values: [], isWhole: false }]
  }
}

export const readRows = (lines: readonly string[] = []): Row[] => lines.flatMap(readRow)

/** Each row of this kind, with the rows that follow it. */
export function groupRows(lines: readonly string[] | undefined, kind: string): { head: Row; rows: Row[] }[] {
  const groups: { head: Row; rows: Row[] }[] = []
  for (const row of readRows(lines)) {
    if (row.kind === kind) groups.push({ head: row, rows: [] })
    else groups.at(-1)?.rows.push(row)
  }
  return groups
}

export const valuesOf = (rows: readonly Row[], kind: string): string[][] =>
  rows.filter((row) => row.kind === kind && row.isWhole).map((row) => row.values)

/** Lines of the form "KEY TEXT". */
export function byFirstWord(lines: readonly string[] = []): Map<string, string[]> {
  const texts = new Map<string, string[]>()
  for (const line of lines) {
    const [, key, text] = /^(\S+) (.+)$/.exec(line) ?? []
    if (key && text) texts.set(key, [...(texts.get(key) ?? []).slice(-199), text])
  }
  return texts
}

export const wholeNumber = (text = ''): number | null => (/^-?\d{1,15}$/.test(text) ? Number(text) : null)

export const isDigest = (text = ''): boolean => /^sha256:[0-9a-f]{64}$/.test(text)

export type Image = { bytes: number | null; version: string | null; digests: string[] }

/** By their IDs. */
export const readImages = (lines: readonly string[] | undefined): Map<string, Image> =>
  new Map(
    groupRows(lines, 'image').map(({ head, rows }) => {
      const [id = '', bytes, version = ''] = head.values
      const digests = valuesOf(rows, 'digest').flatMap(([name = '']) => name.split('@')[1] ?? [])
      return [id, { bytes: wholeNumber(bytes), version: shortName(version.trim()) || null, digests }]
    }),
  )
