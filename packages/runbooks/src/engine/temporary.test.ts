import { expect, test } from 'vitest'
import { PveUnreachable } from '../reader/errors.ts'
import type { Step } from '../step.ts'
import { openToy, setTo, toySays, toyStep, toyUndo, valueOf, type Toy } from './testing/toy.ts'
import { transition } from './transition.ts'

/** Sets the number to 1 while `work` is done, and to 0 again afterwards. */
function openHeld(work: Partial<Step>, hold: Partial<Step> = {}): Toy {
  const own = () => toy
  const isZero = async () => (toy.value === 0 ? null : toySays('not-back'))
  const toy: Toy = openToy([
    toyStep(own, 1, { ...toyUndo(own), ...hold }),
    toyStep(own, 1, { id: 'work', act: null, undo: 'nothing-to-undo', ...work }),
    toyStep(own, 0, { act: setTo(0), verify: isZero, reverts: 'to-1', undo: 'nothing-to-undo' }),
  ])
  return toy
}
const fails = { verify: async () => toySays('broken') }

test('a failure undoes a temporary step and remains a failure', async () => {
  const toy = openHeld(fails)
  expect(await toy.go()).toMatchObject({ state: 'failed', problem: toySays('broken') })
  expect(toy.value).toBe(0)
})

test('a cancel undoes a temporary step', async () => {
  const toy = openHeld(fails)
  toy.onSleep = () => transition(toy.run, { kind: 'cancel' })
  expect((await toy.go()).state).toBe('cancelled')
  expect(toy.value).toBe(0)
})

test('an unexpected error undoes it, and a retry does it again', async () => {
  let isBroken = true
  const toy = openHeld({ verify: () => (isBroken ? Promise.reject(new Error('odd')) : Promise.resolve(null)) })
  expect(await toy.go()).toMatchObject({ state: 'needs-attention', problem: { key: 'engine.broken' } })
  expect(toy.value).toBe(0)
  isBroken = false
  transition(toy.run, { kind: 'retry' })
  expect((await toy.go()).state).toBe('succeeded')
  expect(toy.sent.map(valueOf)).toEqual([1, 0, 1, 0])
})

test('an interrupted undo is finished after a restart, without repeating the failed step', async () => {
  let looks = 0
  const toy = openHeld({ verify: async () => ((looks += 1), toySays('broken')) })
  toy.onSleep = () =>
    void (toy.answers = [
      () => {
        throw new PveUnreachable('away')
      },
    ])
  expect(await toy.go()).toMatchObject({ state: 'paused', pausedFor: 'pve' })
  const before = looks
  expect(await toy.restart()).toMatchObject({ state: 'failed', problem: toySays('broken') })
  expect([toy.value, looks]).toEqual([0, before])
})

test('a failed undo is reported', async () => {
  const toy = openHeld(fails)
  toy.onSleep = () => void (toy.answers = [() => ({ kind: 'refused', words: 'no' })])
  expect(await toy.go()).toMatchObject({ state: 'needs-attention', problem: { key: 'engine.undo-refused' } })
})

test('what was set before the run stays', async () => {
  const toy = openHeld({}, { isAlreadyDone: async () => true })
  toy.value = 1
  expect((await toy.go()).state).toBe('succeeded')
  expect([toy.value, toy.sent]).toEqual([1, []])
})
