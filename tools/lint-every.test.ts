import { parseSync, Visitor } from 'vite'
import { expect, test } from 'vitest'
import { everyRule } from './lint-every.ts'

test.each([
  ['expect(rows.every(isFine)).toBe(true)', true],
  ['expect.soft([rows.every(isFine), 1], "rows").toEqual([true, 1])', true],
  ['expect(new Set(rows.map(isFine))).toEqual(new Set([true]))', false],
  ['eventually(() => rows.every(isFine))', false],
])('%j could pass on an empty list: %s', (text, expected) => {
  let isReported = false
  const visitor = everyRule.create({ sourceCode: { text }, report: () => void (isReported = true) })
  new Visitor(visitor).visit(parseSync('sample.ts', text).program)
  expect(isReported).toBe(expected)
})
