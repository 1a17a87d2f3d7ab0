import { expect, test } from 'vitest'
import { openToy, taskFailed, toySays, toyStep, toyUndo, valueOf, type Toy } from './testing/toy.ts'

let toy: Toy
const current = () => toy
const refused = toyStep(current, 9, { guard: async () => toySays('refused') })
const sent = () => toy.sent.map(valueOf)

test.each([
  [12 * 3600, [5]],
  [12 * 3600 + 1, []],
])('a run that has waited %i s for its first write sends %j', async (seconds, values) => {
  toy = openToy([toyStep(current, 5)])
  toy.now += seconds
  await toy.go()
  expect(sent()).toEqual(values)
})

test('nothing is undone unasked if only some undos are harmless', async () => {
  toy = openToy([toyStep(current, 3, toyUndo(current)), toyStep(current, 5, toyUndo(current, true)), refused])
  expect(await toy.go()).toMatchObject({ state: 'needs-attention' })
  expect(sent()).toEqual([3, 5])
})

test('an undo is not sent against its guard, and earlier steps stay', async () => {
  const step = toyStep(current, 5, toyUndo(current, true))
  Object.assign(step.undo, { guard: async () => toySays('in-use') })
  toy = openToy([toyStep(current, 3, toyUndo(current, true)), step, refused])
  expect(await toy.go()).toMatchObject({ state: 'needs-attention', problem: toySays('in-use') })
  expect(sent()).toEqual([3, 5])
})

test('a lost task triggers neither a harmless undo nor a declared rollback', async () => {
  toy = openToy([3, 5].map((value) => toyStep(current, value, toyUndo(current, true))))
  toy.rollback = { onFailureOf: ['to-5'], withinSec: 60, says: toySays('rollback') }
  toy.answers = [
    () => {
      toy.value = 3
      return { kind: 'done' }
    },
    () => ({ kind: 'task', upid: 'UPID:a' }),
  ]
  toy.ends = [{ ...taskFailed, outcome: 'lost' }]
  expect(await toy.go()).toMatchObject({ state: 'needs-attention' })
  expect(sent()).toEqual([3, 5])
})

test('a failed task stops the run if only the task proves the step', async () => {
  toy = openToy([toyStep(current, 5, { provenByTask: true }), toyStep(current, 9)])
  toy.answers = [
    () => {
      toy.value = 5
      return { kind: 'task', upid: 'UPID:a' }
    },
  ]
  toy.ends = [taskFailed]
  await toy.go()
  expect(sent()).toEqual([5])
})

test('a step is not skipped because of a cached reading', async () => {
  toy = openToy([toyStep(current, 5, { isAlreadyDone: async (pve) => pve !== toy.ports.proof })])
  toy.ports = { ...toy.ports, proof: { ...toy.ports.pve } }
  await toy.go()
  expect(sent()).toEqual([5])
})
