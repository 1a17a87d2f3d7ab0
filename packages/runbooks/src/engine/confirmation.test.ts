import { expect, test } from 'vitest'
import type { Confirmation, Step } from '../step.ts'
import { isActive } from './record.ts'
import { openToy, toySays, toyStep, toyUndo, valueOf, type Toy } from './testing/toy.ts'
import { transition } from './transition.ts'

let toy: Toy
const world = () => toy
let over: Awaited<ReturnType<Confirmation['over']>> = null
const asks: Confirmation = { says: toySays('keep'), withinSec: 60, since: 'to-1', over: async () => over }

function openAsking(more: Partial<Step> = {}) {
  over = null
  toy = openToy([
    toyStep(world, 1, toyUndo(world, true)),
    toyStep(world, 2, { confirmation: asks, undo: 'nothing-to-undo', ...more }),
  ])
}
const waits = { state: 'paused', pausedFor: 'confirmation' }

test('a step that asks first is only sent after a user has confirmed it, also over a restart', async () => {
  openAsking()
  expect(await toy.go()).toMatchObject(waits)
  expect(isActive(toy.run)).toBe(true)
  expect(await toy.restart()).toMatchObject(waits)
  expect(toy.sent.map(valueOf)).toEqual([1])
  transition(toy.run, { kind: 'confirm' })
  expect(await toy.go()).toMatchObject({ state: 'succeeded' })
  expect(toy.sent.map(valueOf)).toEqual([1, 2])
})

test('without an answer, what was done before is undone', async () => {
  openAsking()
  await toy.go()
  over = { says: toySays('too-late'), doubtful: false }
  expect(await toy.go()).toMatchObject({ state: 'undone', problem: toySays('too-late') })
  expect(toy.value).toBe(0)
})

test('if the end is not known, a user decides, and is asked again after a retry', async () => {
  openAsking()
  await toy.go()
  transition(toy.run, { kind: 'confirm' })
  toy.answers = [() => ({ kind: 'doubt', words: 'no answer' }), () => ({ kind: 'doubt', words: 'no answer' })]
  expect(await toy.go()).toMatchObject({ state: 'needs-attention' })
  transition(toy.run, { kind: 'retry' })
  expect(await toy.go()).toMatchObject(waits)
})

test('no confirmation is asked if the step is already done or the run was scheduled', async () => {
  openAsking({ isAlreadyDone: async () => true })
  expect(await toy.go()).toMatchObject({ state: 'succeeded', steps: [{}, { state: 'skipped' }] })
  openAsking()
  toy.run.planned = { from: 0, until: 2000, at: 0, hash: '', hasBegun: true }
  expect(await toy.go()).toMatchObject({ state: 'succeeded' })
  openAsking()
  toy.run.planned = { from: 0, until: null, at: 0, hash: '', hasBegun: true }
  expect(await toy.go()).toMatchObject(waits)
})
