import { expect, test } from 'vitest'
import type { Step } from '../step.ts'
import { openToy, toySays, toyStep, valueOf, type Toy } from './testing/toy.ts'
import { transition } from './transition.ts'

let toy: Toy
const current = () => toy
const refuse = () => ({ kind: 'refused', words: 'no' }) as const
const accept = (act: Parameters<typeof valueOf>[0]) => {
  toy.value = valueOf(act)
  return { kind: 'done' } as const
}
const step = (to: number, more: Partial<Step> = {}) =>
  toyStep(current, to, { verify: async () => (toy.value === to ? null : toySays('not-set')), atomic: true, ...more })

/** Creates something (1), works with it (2), and removes it again (9). */
const open = () =>
  (toy = openToy([
    step(1),
    step(2, { undo: 'nothing-to-undo' }),
    step(9, { always: true, reverts: 'to-1', undo: 'nothing-to-undo' }),
  ]))
const sent = () => toy.sent.map(valueOf)

test('it runs last when all steps succeed', async () => {
  expect(await open().go()).toMatchObject({ state: 'succeeded' })
  expect(sent()).toEqual([1, 2, 9])
})

test('it runs after a failure, and the run still fails with the first problem', async () => {
  open().answers = [accept, refuse]
  const run = await toy.go()
  expect(sent()).toEqual([1, 2, 9])
  expect(run).toMatchObject({ state: 'failed', problem: run.steps[1]?.problem, outcome: null })
  expect(run.steps.map(({ state }) => state)).toEqual(['undone', 'failed', 'done'])
})

test('an "always" step runs after a cancel', async () => {
  open().answers = [
    (act) => {
      transition(toy.run, { kind: 'cancel' })
      return accept(act)
    },
  ]
  expect(await toy.go()).toMatchObject({ state: 'cancelled' })
  expect(sent()).toEqual([1, 9])
})

test('it is skipped if the step that it reverts changed nothing', async () => {
  open().answers = [refuse]
  expect(await toy.go()).toMatchObject({ state: 'failed' })
  expect(sent()).toEqual([1])
})

test('it runs after a restart between the failure and itself', async () => {
  open().answers = [
    accept,
    () => {
      toy.shut = 'freeze'
      return refuse()
    },
  ]
  expect(await toy.go()).toMatchObject({ state: 'paused', pausedFor: 'freeze' })
  toy.shut = null
  expect(await toy.restart()).toMatchObject({ state: 'failed' })
  expect(sent()).toEqual([1, 2, 9])
})

test('if it fails, the run waits for a decision, and a retry sends only that step', async () => {
  open().answers = [accept, accept, refuse]
  expect(await toy.go()).toMatchObject({ state: 'needs-attention' })
  transition(toy.run, { kind: 'retry' })
  expect(await toy.go()).toMatchObject({ state: 'succeeded' })
  expect(sent()).toEqual([1, 2, 9, 9])
})
