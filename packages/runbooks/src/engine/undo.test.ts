import { describe, expect, test } from 'vitest'
import { PveUnreachable } from '../reader/errors.ts'
import type { WriteResult } from './ports.ts'
import { openToy, taskFailed, toySays, toyStep, toyUndo, valueOf, type Toy } from './testing/toy.ts'
import { transition } from './transition.ts'

/** A run that has set the number from 0 to 1, and whose user has asked to undo it. */
async function openUndoing(...answers: WriteResult[]): Promise<Toy> {
  const own = () => toy
  const toy: Toy = openToy([toyStep(own, 1, toyUndo(own))])
  await toy.go()
  transition(toy.run, { kind: 'undo' })
  await toy.ports.save(toy.run)
  toy.sent = []
  toy.answers = answers.map((answer) => () => answer)
  return toy
}

/** Runs until the engine calls this port, which never returns. */
async function killAt(toy: Toy, port: 'save' | 'send' | 'waitTask' | 'note'): Promise<void> {
  const { ports } = toy
  await new Promise((killed) => {
    toy.ports = { ...ports, [port]: () => new Promise(killed) }
    void toy.go()
  })
  toy.ports = ports
}

const task: WriteResult = { kind: 'task', upid: 'UPID:undo' }

describe('an undo that is killed', () => {
  test('before its intent is saved starts again', async () => {
    const toy = await openUndoing()
    await killAt(toy, 'save')
    expect((await toy.restart()).state).toBe('undone')
    expect(toy.sent.map(valueOf)).toEqual([0])
  })

  test('between saving and sending is only sent when the user asks again', async () => {
    const toy = await openUndoing()
    await killAt(toy, 'send')
    expect(await toy.restart()).toMatchObject({
      state: 'needs-attention',
      steps: [{ state: 'undo-failed', problem: toySays('not-back'), back: null }],
    })
    expect(toy.sent).toEqual([])
    transition(toy.run, { kind: 'undo' })
    expect((await toy.go()).state).toBe('undone')
  })

  test('before the response arrives finds its task', async () => {
    const toy = await openUndoing()
    await killAt(toy, 'send')
    toy.found = 'UPID:found'
    toy.onTask = () => void (toy.value = 0)
    expect(await toy.restart()).toMatchObject({ state: 'undone', steps: [{ undoneBy: { upid: 'UPID:found' } }] })
    expect(toy.sent).toEqual([])
  })

  test('during its task follows that task, and reports its failure', async () => {
    const toy = await openUndoing(task)
    await killAt(toy, 'waitTask')
    toy.ends = [taskFailed]
    expect((await toy.restart()).steps).toMatchObject([{ state: 'undo-failed', words: taskFailed.words }])
    expect(toy.sent).toHaveLength(1)
  })

  test('does not wait for its task if the former state is back', async () => {
    const toy = await openUndoing(task)
    await killAt(toy, 'waitTask')
    toy.value = 0
    toy.onTask = () => expect.unreachable()
    expect((await toy.restart()).state).toBe('undone')
  })

  test('while it waits for the user goes on waiting', async () => {
    const toy = await openUndoing({ kind: 'by-hand' })
    await toy.go()
    expect((await toy.restart()).pausedFor).toBe('person')
    toy.value = 0
    expect((await toy.go()).state).toBe('undone')
    expect(toy.sent).toHaveLength(1)
  })

  test('after its step is saved as undone does not look at that step again', async () => {
    const toy = await openUndoing()
    await killAt(toy, 'note')
    toy.value = 1
    expect((await toy.restart()).state).toBe('undone')
    expect(toy.sent).toHaveLength(1)
  })
})

test('an undo that could not be sent is sent after the pause', async () => {
  const toy = await openUndoing()
  toy.answers.push(() => {
    throw new PveUnreachable('away')
  })
  expect((await toy.go()).pausedFor).toBe('pve')
  expect((await toy.restart()).state).toBe('undone')
})

test.for([
  [2, 'undone'],
  [3, 'needs-attention'],
] as const)('an undo whose digest is outdated %i times ends as %s', async ([times, state]) => {
  const outdated: WriteResult = { kind: 'refused', words: 'file changed by other user' }
  const toy = await openUndoing(...Array.from({ length: times }, () => outdated))
  expect((await toy.go()).state).toBe(state)
  expect(toy.sent).toHaveLength(3)
})
