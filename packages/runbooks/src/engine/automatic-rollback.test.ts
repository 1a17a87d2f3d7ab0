import { expect, test } from 'vitest'
import { openToy, toySays, toyStep, toyUndo, type Toy } from './testing/toy.ts'

let toy: Toy
const current = () => toy

/** Sets the number to 5, and then waits in vain for a health check. */
function open(rollback: { onFailureOf: string[]; withinSec: number } | null) {
  const check = { id: 'check', act: null, undo: 'nothing-to-undo', verify: async () => toySays('unhealthy') } as const
  toy = openToy([toyStep(current, 5, toyUndo(current)), toyStep(current, 0, check)])
  toy.rollback = rollback && { ...rollback, says: toySays('rollback') }
  return toy
}

test('a declared rollback runs without asking, and the run keeps the reason', async () => {
  const run = await open({ onFailureOf: ['check'], withinSec: 60 }).go()
  expect(run.state).toBe('undone')
  expect(run.problem).not.toBeNull()
  expect(toy.value).toBe(0)
})

test.each([
  ['none is declared', null],
  ['another step has failed', { onFailureOf: ['to-5'], withinSec: 60 }],
  ['its time has passed', { onFailureOf: ['check'], withinSec: 1 }],
])('the user decides if %s', async (_, rollback) => {
  expect(await open(rollback).go()).toMatchObject({ state: 'needs-attention' })
  expect(toy.value).toBe(5)
})
