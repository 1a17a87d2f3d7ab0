import type { RunRow, RunStepView } from '@steward/contracts'
import { expect, test } from 'vitest'
import {
  changedSteps,
  countOpenRuns,
  runStateAppearance,
  hasChangedNothing,
  needsUser,
  stepNodeOf,
  runGroupOf,
  progressStepVariants,
  stepDisplayState,
  stepWithTask,
  groupRuns,
} from './run-states.ts'

const run = (id: number, about: Partial<RunRow> = {}) =>
  ({ id, state: 'running', pausedFor: null, parent: null, startedAt: 100 + id, endedAt: null, ...about }) as RunRow
const step = (state: RunStepView['state'], upid: string | null = null, kind: 'pve' | 'look' = 'pve') =>
  ({ state, upid, act: { kind, path: '/nodes/cellar/qemu/101/status/stop' } }) as RunStepView

test('scheduled runs and those that need another user are counted as waiting, not as running', () => {
  const scheduled = { state: 'paused', pausedFor: 'time' } as const
  const stopped = { state: 'needs-attention' } as const
  const runs = [run(1), run(2, scheduled), run(3, scheduled), run(4, stopped), run(5, stopped)]
  expect(countOpenRuns(runs, ({ id }) => id === 5)).toEqual({ running: 1, waiting: 3, needs: 1 })
})

test('a pause that ends by itself needs no attention', () => {
  expect(needsUser({ state: 'paused', pausedFor: 'pve' })).toBe(false)
  expect(needsUser({ state: 'paused', pausedFor: 'freeze' })).toBe(false)
  expect(needsUser({ state: 'paused', pausedFor: 'root-sign-in' })).toBe(true)
  expect(needsUser({ state: 'needs-attention', pausedFor: null })).toBe(true)
})

test('child runs are listed only while they need attention', () => {
  const piles = groupRuns([
    run(1),
    run(2, { parent: 1 }),
    run(3, { parent: 1, state: 'needs-attention' }),
    run(4, { state: 'succeeded', endedAt: 200 }),
    run(5, { state: 'failed', endedAt: 300 }),
    run(6, { state: 'paused', pausedFor: 'freeze' }),
  ])
  const ids = Object.fromEntries(Object.entries(piles).map(([name, runs]) => [name, runs.map(({ id }) => id)]))
  expect(ids).toEqual({ needsYou: [3], underWay: [1], waiting: [6], finished: [5, 4] })
})

test('only a run that has succeeded gets the OK flag', () => {
  expect(runStateAppearance({ state: 'succeeded', pausedFor: null }).flag).toBe('ok')
  for (const state of ['failed', 'partly', 'cancelled', 'undone', 'given-up', 'paused', 'needs-attention'] as const)
    expect(runStateAppearance({ state, pausedFor: null }).flag, state).not.toBe('ok')
  expect(runGroupOf({ state: 'partly', pausedFor: null })).toBe('finished')
})

test('the line is broken where the run waits for a user, and runs on where it does not', () => {
  const steps = [step('done', null, 'look'), step('doing'), step('waiting')]
  expect(progressStepVariants({ state: 'running', pausedFor: null, steps })).toEqual(['done', 'now', 'wait'])
  expect(progressStepVariants({ state: 'paused', pausedFor: 'person', steps })).toEqual(['done', 'stop', 'wait'])
  expect(progressStepVariants({ state: 'cancelled', pausedFor: null, steps: [step('done'), step('waiting')] })).toEqual(
    ['done', 'wait'],
  )
})

test('a step that only looked has changed nothing, and one that failed may have', () => {
  const looked = [step('done', null, 'look'), step('waiting')]
  expect(changedSteps(looked)).toHaveLength(0)
  expect(hasChangedNothing(looked)).toBe(true)
  expect(changedSteps([step('done'), step('failed'), step('undone')])).toHaveLength(1)
  for (const state of ['done', 'failed', 'doing', 'undo-failed'] as const)
    expect(hasChangedNothing([step(state)])).toBe(false)
})

test('the task that is read is the one of the step that is under way, else the last', () => {
  expect(stepWithTask({ steps: [step('done', 'one'), step('doing', 'two'), step('waiting')] })?.upid).toBe('two')
  expect(stepWithTask({ steps: [step('done', 'one'), step('doing')] })?.upid).toBe('one')
  expect(stepWithTask({ steps: [step('doing')] })).toBeNull()
})

test('nothing is under way or waits in a run that is over', () => {
  for (const state of ['cancelled', 'undone', 'given-up', 'failed'] as const) {
    expect(stepDisplayState({ state: 'doing' }, { state }), state).toBe('stopped')
    expect(stepDisplayState({ state: 'waiting' }, { state }), state).toBe('not-started')
    expect(stepDisplayState({ state: 'done' }, { state }), state).toBe('done')
  }
  // It may still be tried again.
  expect(stepDisplayState({ state: 'waiting' }, { state: 'needs-attention' })).toBe('waiting')
  expect(stepDisplayState({ state: 'doing' }, { state: 'needs-attention' })).toBe('stopped')
  expect(stepDisplayState({ state: 'doing' }, { state: 'running' })).toBe('doing')
  expect(stepDisplayState({ state: 'doing', endedAt: 5 }, { state: 'running' })).toBe('cancelled')
  expect(stepDisplayState({ state: 'done', endedAt: 5, unanswered: true }, { state: 'succeeded' })).toBe('unanswered')
})

test('a step’s node is taken from the path of its call', () => {
  expect(stepNodeOf(step('waiting'))).toBe('cellar')
  expect(stepNodeOf({ act: { kind: 'look' } })).toBeNull()
})
