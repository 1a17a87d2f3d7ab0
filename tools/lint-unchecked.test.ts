import { parseSync, Visitor } from 'vite'
import { expect, test } from 'vitest'
import { uncheckedRule } from './lint-unchecked.ts'

test.each([
  ['Object(input).vmid', true],
  ["run.runbook.startsWith('ha-')", true],
  ['/^ha-/.test(plan.runbook)', true],
  ['Object.keys(input)', false],
  ['ids.includes(runbook)', false],
])('%j hides something from the compiler: %s', (text, expected) => {
  let isReported = false
  const visitor = uncheckedRule.create({ sourceCode: { text }, report: () => void (isReported = true) })
  new Visitor(visitor).visit(parseSync('sample.ts', text).program)
  expect(isReported).toBe(expected)
})
