import { expect, test } from 'vitest'
import type { Step } from '../step.ts'
import { openToy, toySays, toyStep, valueOf, type Toy } from './testing/toy.ts'

let toy: Toy
const step = (to: number, more: Partial<Step> = {}) =>
  toyStep(() => toy, to, { undo: 'nothing-to-undo', atomic: true, ...more })
const sent = () => toy.sent.map(valueOf)

test('a step that is not needed sends nothing and has no remark', async () => {
  const remark = async () => toySays('remark')
  toy = openToy([step(1), step(2, { isNeeded: async () => toy.value === 0, remark }), step(3)])
  const run = await toy.go()
  expect(sent()).toEqual([1, 3])
  expect(run.steps[1]).toMatchObject({ state: 'skipped', unneeded: true, problem: null })
})

test('a step that was sent is finished after a restart, even if it would no longer be needed', async () => {
  toy = openToy([step(1, { isNeeded: async () => toy.value === 0 })])
  Object.assign(toy.run.steps[0] ?? {}, { state: 'doing', tries: 1, accepted: true })
  toy.value = 1
  expect((await toy.go()).steps[0]).toMatchObject({ state: 'done', proven: true })
})

test('the run continues after a tolerated failure, and keeps its message', async () => {
  toy = openToy([step(1, { continuesAfterFailure: true }), step(2)])
  toy.answers = [() => ({ kind: 'refused', words: 'no' })]
  const run = await toy.go()
  expect(run.state).toBe('succeeded')
  expect(run.steps[0]).toMatchObject({ state: 'done', proven: false, unanswered: true, words: 'no' })
})

test('a failure whose result is unknown is never tolerated', async () => {
  toy = openToy([step(1, { continuesAfterFailure: true, neverRepeat: toySays('once') }), step(2)])
  toy.answers = [() => ({ kind: 'doubt', words: 'lost' })]
  expect((await toy.go()).state).toBe('needs-attention')
  expect(sent()).toEqual([1])
})

test('a step’s ending also counts after a step that cannot be undone', async () => {
  toy = openToy([
    step(1, { undo: { notPossible: toySays('not-set') } }),
    step(2, { act: null, endsAs: () => 'partly' }),
  ])
  expect(await toy.go()).toMatchObject({ state: 'partly' })
})

test('a step can say how its failure ends the run', async () => {
  toy = openToy([step(1), step(2, { act: null, endsAs: () => 'partly' })])
  expect(await toy.go()).toMatchObject({ state: 'partly', problem: toySays('not-set') })
})
