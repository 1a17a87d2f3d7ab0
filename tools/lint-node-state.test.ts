import { parseSync, Visitor } from 'vite'
import { expect, test } from 'vitest'
import { nodeStateRule } from './lint-node-state.ts'

test.each([
  ["nodes.get(name)?.state !== 'online'", true],
  ["nodes.filter(({ nodeState }) => nodeState === 'online')", true],
  ["node.state === 'offline'", false],
  ["filter === 'online'", false],
])('%j takes a node without statistics for one that is off: %s', (text, expected) => {
  let isReported = false
  const visitor = nodeStateRule.create({ sourceCode: { text }, report: () => void (isReported = true) })
  new Visitor(visitor).visit(parseSync('sample.ts', text).program)
  expect(isReported).toBe(expected)
})
