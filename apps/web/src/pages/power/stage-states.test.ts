import type { RunReply } from '@steward/contracts'
import { expect, test } from 'vitest'
import { stageStateOf } from './stage-states.ts'

const timedOut = { state: 'done', unanswered: true }

test.each([
  [[{ state: 'waiting' }, { state: 'waiting' }], 'running', 'wait'],
  [[{ state: 'done' }, { state: 'waiting' }], 'running', 'now'],
  [[{ state: 'done' }, { state: 'skipped' }], 'running', 'done'],
  [[{ state: 'failed' }, { state: 'done' }], 'running', 'failed'],
  [[{ state: 'done' }, timedOut], 'running', 'unconfirmed'],
  [[{ state: 'done' }, timedOut], 'succeeded', 'done'],
])('a stage with the steps %j of a run that is %s is shown as %s', (states, state, expected) => {
  const run: RunReply = { state, steps: states.map((step, at) => ({ ...step, id: String(at) })) } as never
  expect(stageStateOf(['0', '1'], run)).toBe(expected)
})
