import { parseSync, Visitor } from 'vite'
import { expect, test } from 'vitest'
import { storageStateRule } from './lint-storage-state.ts'

test.each([
  ["rows.get(id)?.state !== 'available'", true],
  ["rows.filter(({ state }) => state === 'available')", true],
  ['(row: StorageRow) => ({ state: row.state })', true],
  ['function label({ state }: StorageRow) {}', true],
  ['(row: StorageRow) => {\n const { state } = row\n}', true],
  ['(row: StorageRow) => storageVerdict(row).state', false],
  ['(row: GuestRow) => row.state', false],
  ["tab === 'available'", false],
])('%j reads the raw state of a storage: %s', (text, expected) => {
  let isReported = false
  const visitor = storageStateRule.create({ sourceCode: { text }, report: () => void (isReported = true) })
  new Visitor(visitor).visit(parseSync('sample.ts', text).program)
  expect(isReported).toBe(expected)
})
