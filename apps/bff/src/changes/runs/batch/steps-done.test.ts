import type { StepState } from '@steward/contracts'
import { expect, test } from 'vitest'
import { countBatchStepsDone } from './steps-done.ts'

const steps = ['101', '101/start', '102', '102/start', '103'].map((id) => ({ id, state: 'waiting' as const }))
const child = (subject: string, states: Record<string, StepState>) => ({
  plan: { subject: { id: subject } },
  record: { state: 'running' as const, steps: Object.entries(states).map(([id, state]) => ({ id, state })) },
})

test('a batch counts the planned steps that its child runs have done', () => {
  const children = [
    child('101', { copy: 'done', unlisted: 'done', start: 'skipped' }),
    child('102', { copy: 'done', start: 'failed' }),
  ]
  expect(countBatchStepsDone({ state: 'running', steps }, [])).toBe(0)
  expect(countBatchStepsDone({ state: 'partly', steps }, children)).toBe(3)
  expect(countBatchStepsDone({ state: 'succeeded', steps }, children)).toBe(5)
})
