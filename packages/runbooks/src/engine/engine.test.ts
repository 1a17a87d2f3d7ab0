import { describe, expect, test } from 'vitest'
import { PveUnreachable, ReadFailed, ReadRefused } from '../reader/errors.ts'
import type { Step } from '../step.ts'
import { rawAct } from '../testing/raw-act.ts'
import { output, text } from '../text.ts'
import { effectOfCancelling } from './advance.ts'
import { TicketExpired } from './ports.ts'
import { openToy, setTo, taskFailed, taskOk, toySays, toyStep, toyUndo, valueOf, type Toy } from './testing/toy.ts'
import { transition } from './transition.ts'

let toy: Toy
const world = () => toy
const open = (...steps: Step[]): Toy => (toy = openToy(steps))
const step = (to: number, more?: Partial<Step>) => toyStep(world, to, more)
const undoable = (to: number, more: Partial<Step> = {}, harmless = false) =>
  toyStep(world, to, { ...toyUndo(world, harmless), ...more })
const asTask = (upid: string) => (act: Parameters<Toy['ports']['send']>[1]) => {
  toy.value = valueOf(act)
  return { kind: 'task' as const, upid }
}
const lost = { kind: 'doubt' as const, words: 'no answer' }

describe('one step after another', () => {
  test('succeeds with each write sent once', async () => {
    open(step(1), step(2))
    expect(await toy.go()).toMatchObject({ state: 'succeeded', steps: [{ state: 'done' }, { state: 'done' }] })
    expect(toy.sent.map(valueOf)).toEqual([1, 2])
  })

  test('a step whose state already exists is skipped, and a guard stops before the write', async () => {
    open(step(1, { isAlreadyDone: async () => true }), step(2, { guard: async () => toySays('against') }))
    expect(await toy.go()).toMatchObject({
      state: 'failed',
      problem: toySays('against'),
      steps: [{ state: 'skipped' }, {}],
    })
    expect(toy.sent).toEqual([])
  })

  test('a failed optional check is reported, and the run continues', async () => {
    open(step(1, { verify: async () => toySays('silent'), optional: true }))
    expect(await toy.go()).toMatchObject({ state: 'succeeded', steps: [{ state: 'done', problem: toySays('silent') }] })
  })

  test('a step shows its progress only while it waits', async () => {
    const shown: unknown[] = []
    const verify = async () => (shown.length < 2 ? toySays('silent') : null)
    open(step(1, { act: null, verify, progress: () => toySays('found') }))
    toy.onSleep = () => void shown.push(toy.run.steps[0]?.problem)
    expect(await toy.go()).toMatchObject({ state: 'succeeded', steps: [{ problem: null }] })
    expect(shown).toEqual([toySays('found'), toySays('found')])
  })

  test('a step’s remark is not lost if PVE cannot be reached at that moment', async () => {
    const found = toySays('found')
    let isGone = true
    const remark = async () => {
      if (isGone) throw new TicketExpired('nobody is signed in')
      return found
    }
    open(step(1, { remark }))
    expect(await toy.go()).toMatchObject({ state: 'paused', pausedFor: 'sign-in' })
    isGone = false
    expect(await toy.restart()).toMatchObject({
      state: 'succeeded',
      steps: [{ state: 'done', problem: found, endedAt: expect.any(Number) }],
    })
    expect(toy.sent).toHaveLength(1)
    open(step(1, { remark: async () => Promise.reject(new ReadRefused('Permission check failed')) }))
    expect(await toy.go()).toMatchObject({ state: 'succeeded', steps: [{ state: 'done', problem: null }] })
  })

  test('a failed branch stops only its own steps, and only that branch is tried again', async () => {
    const refused = { kind: 'refused' as const, words: 'no' }
    const failure = () => toySays('not-back')
    open(
      step(1),
      step(5, { branch: 'a', explainFailure: failure }),
      step(6, { branch: 'a' }),
      step(2, { branch: 'b' }),
      step(3, { branch: 'c' }),
    )
    toy.answers = [() => ((toy.value = 1), { kind: 'done' }), () => refused]
    const stopped = {
      state: 'needs-attention',
      problem: toySays('not-back'),
      steps: [{ state: 'done' }, { state: 'failed' }, { state: 'waiting' }, { state: 'done' }, { state: 'done' }],
    }
    expect(await toy.go()).toMatchObject(stopped)
    // The process ended in the middle of the other branches.
    toy.run = { ...toy.disk(), state: 'running' }
    expect(await toy.go()).toMatchObject(stopped)
    expect(toy.sent.map(valueOf)).toEqual([1, 5, 2, 3])
    transition(toy.run, { kind: 'retry' })
    expect((await toy.go()).state).toBe('succeeded')
    expect(toy.sent.map(valueOf)).toEqual([1, 5, 2, 3, 5, 6])
  })

  test('a check that can no longer succeed is not waited for, even if it is optional', async () => {
    const abortReason = async () => (toy.now > 1001 ? toySays('gone') : null)
    open(step(1, { act: null, optional: true, waitSec: 100, abortReason }))
    expect(await toy.go()).toMatchObject({ state: 'failed', problem: toySays('gone') })
    expect(toy.now).toBeLessThan(1010)
  })

  test('a step that only waits for its proof ends when the run is cancelled', async () => {
    open(step(1, { act: null }))
    toy.onSleep = () => transition(toy.run, { kind: 'cancel' })
    expect((await toy.go()).state).toBe('cancelled')
  })
})

describe('cancelling a run that creates something', () => {
  const undo = { says: toySays('gone'), act: () => setTo(0), verify: async () => null, untilDone: true }
  const making = (more = {}) => step(1, { undo: { ...undo, ...more }, createsGuest: { vmid: 1, name: 'web' } })

  test('leaves an incomplete result to a user, who completes or removes it', async () => {
    const cut = step(2, { guard: async () => (transition(toy.run, { kind: 'cancel' }), null) })
    open(making(), cut)
    expect(await toy.go()).toMatchObject({
      state: 'needs-attention',
      cancelling: false,
      problem: { key: 'engine.cancelled-made', params: { name: 'web' } },
    })
    expect(toy.sent.map(valueOf)).toEqual([1])
  })

  test('undoes harmless steps at once, and calls the run cancelled after a complete step', async () => {
    open(making({ harmless: true }), step(2, { guard: async () => (transition(toy.run, { kind: 'cancel' }), null) }))
    expect((await toy.go()).state).toBe('undone')
    open(making(), step(2, { act: null }))
    toy.onSleep = () => transition(toy.run, { kind: 'cancel' })
    expect((await toy.go()).state).toBe('cancelled')
  })

  test('announces what it ends at once, and what happens to the objects that were created', async () => {
    const describe = async (...steps: Step[]) => {
      let found: unknown
      open(...steps)
      toy.onSleep = () => {
        found ??= effectOfCancelling(toy.run, steps)
        transition(toy.run, { kind: 'cancel' })
      }
      await toy.go()
      return found
    }
    const wait = step(2, { act: null })
    const more = step(3, {})
    expect(await describe(wait)).toEqual({ ends: 'waiting', made: 'keeps', says: null })
    expect(await describe(making(), wait, more)).toEqual({ ends: 'waiting', made: 'asks', says: toySays('gone') })
    expect(await describe(making({ harmless: true }), wait, more)).toMatchObject({ ends: 'waiting', made: 'removes' })
  })

  test('in a batch: finishes the child runs that have begun and skips the others', async () => {
    open(step(1, { guard: async () => (transition(toy.run, { kind: 'parent-cancelled' }), null) }))
    expect((await toy.go()).state).toBe('cancelled')
    expect(toy.sent).toEqual([])
    open(making(), step(2, { guard: async () => (transition(toy.run, { kind: 'parent-cancelled' }), null) }))
    expect((await toy.go()).state).toBe('succeeded')
  })
})

describe('the last moment before a write', () => {
  test('a freeze that begins during the guard’s check stops it', async () => {
    open(step(1, { guard: async () => ((toy.shut = 'freeze'), null) }))
    expect(await toy.go()).toMatchObject({ state: 'paused', pausedFor: 'freeze' })
    expect(toy.sent).toEqual([])
    toy.shut = null
    open(step(1))
    expect((await toy.go()).state).toBe('succeeded')
  })

  test('so does a cancellation while the former state is read', async () => {
    open(step(1, { capture: async () => (transition(toy.run, { kind: 'cancel' }), null) }))
    expect((await toy.go()).state).toBe('cancelled')
    expect(toy.sent).toEqual([])
  })

  test('a paused run continues when nothing is in its way, and records its pause once', async () => {
    open(step(1))
    toy.shut = 'freeze'
    await toy.go()
    await toy.go()
    expect(toy.notes).toEqual(['paused-freeze'])
    toy.shut = null
    expect((await toy.go()).state).toBe('succeeded')
  })

  test('a check that continues after a pause is no longer paused', async () => {
    const states: string[] = []
    const verify = async () => {
      states.push(toy.disk().state)
      if (states.length === 1) throw new PveUnreachable('away')
      return states.length < 4 ? toySays('not-yet') : null
    }
    open(step(1, { act: null, verify, waitSec: 100 }))
    expect(await toy.go()).toMatchObject({ state: 'paused', pausedFor: 'pve' })
    expect((await toy.go()).state).toBe('succeeded')
    expect(states).toEqual(['running', 'paused', 'running', 'running'])
  })

  test.each([
    ['pve', new PveUnreachable('away')],
    ['sign-in', new TicketExpired('gone')],
  ])('a write that could not be sent does not count as a try: it waits for %s', async (pausedFor, error) => {
    open(step(1, { neverRepeat: toySays('once') }))
    toy.answers = [
      () => {
        throw error
      },
    ]
    expect(await toy.go()).toMatchObject({
      state: 'paused',
      pausedFor,
      steps: [{ state: 'waiting', tries: 0, intent: null }],
    })
    expect((await toy.restart()).state).toBe('succeeded')
  })

  test('the intent is saved before the write, under the name that the task will have', async () => {
    open(step(1, { act: { ...setTo(1), ...({ asRoot: true } as object) } as ReturnType<typeof setTo> }))
    toy.answers = [
      (act) => {
        expect(toy.disk().steps[0]).toMatchObject({ state: 'doing', tries: 1, intent: { act, user: 'root@pam' } })
        toy.value = 1
        return { kind: 'done' }
      },
    ]
    expect((await toy.go()).state).toBe('succeeded')
  })
})

describe('a refusal', () => {
  test('ends the run with PVE’s message, and changes nothing', async () => {
    open(step(1))
    toy.answers = [() => ({ kind: 'refused', words: 'no' })]
    expect(await toy.go()).toMatchObject({
      state: 'failed',
      problem: { key: 'engine.refused-words' },
      steps: [{ words: 'no', untouched: true }],
    })
  })

  test('is not a failure if the requested state exists anyway', async () => {
    open(step(1))
    toy.answers = [() => ((toy.value = 1), { kind: 'refused', words: 'already' })]
    expect((await toy.go()).state).toBe('succeeded')
  })

  test('because of a faster change by others does not touch their result', async () => {
    open(undoable(5))
    const words = 'checksum mismatch (file change by other user?)'
    toy.answers = [() => ((toy.value = 5), { kind: 'refused', words })]
    expect(await toy.go()).toMatchObject({ state: 'failed', problem: { key: 'config.changed' } })
    expect(toy.value).toBe(5)
  })

  test('after half of the work was done needs a user, who can undo it', async () => {
    open(undoable(5))
    toy.answers = [() => ((toy.value = 3), { kind: 'refused', words: 'halfway' })]
    expect(await toy.go()).toMatchObject({ state: 'needs-attention', steps: [{ untouched: false }] })
    transition(toy.run, { kind: 'undo' })
    expect((await toy.go()).state).toBe('undone')
    expect(toy.value).toBe(0)
  })

  test('after an earlier step has changed something needs a user', async () => {
    open(step(1), step(2))
    toy.answers = [asTask('a'), () => ({ kind: 'refused', words: 'no' })]
    expect((await toy.go()).state).toBe('needs-attention')
  })
})

describe('a write without an answer', () => {
  test('is settled by its task, if that is found', async () => {
    open(step(1, { act: setTo(1, true) }))
    toy.answers = [() => ((toy.value = 1), lost)]
    toy.found = 'UPID:found'
    expect(await toy.go()).toMatchObject({ state: 'succeeded', steps: [{ upid: 'UPID:found', tries: 1 }] })
  })

  test('is settled by the present state, and otherwise sent once more', async () => {
    open(step(1))
    toy.answers = [() => ((toy.value = 1), lost)]
    expect((await toy.go()).steps[0]?.tries).toBe(1)
    open(step(1))
    toy.answers = [() => lost]
    expect(await toy.go()).toMatchObject({ state: 'succeeded', steps: [{ tries: 2 }] })
    open(step(1))
    toy.answers = [() => lost, () => lost]
    expect(await toy.go()).toMatchObject({ state: 'needs-attention', problem: { key: 'engine.doubt' } })
    expect(toy.sent).toHaveLength(2)
  })

  test.each([
    [{ continuesAfterFailure: true as const }, 'succeeded'],
    [{}, 'needs-attention'],
  ])('that is lost twice, in a step %j that the state alone does not prove, ends as %s', async (more, state) => {
    open(step(1, { provenByTask: true, ...more }))
    toy.answers = [() => ((toy.value = 1), lost), () => lost]
    expect(await toy.go()).toMatchObject({ state })
  })

  test('needs a user if it must not be sent twice, and resuming the run sends nothing', async () => {
    open(step(1, { neverRepeat: toySays('once') }))
    toy.answers = [() => lost]
    expect(await toy.go()).toMatchObject({ state: 'needs-attention', problem: toySays('once') })
    await toy.go()
    expect(toy.run.state).toBe('needs-attention')
    expect(toy.sent).toHaveLength(1)
  })

  test('is not sent again after a crash between the failure of its step and the stop of the run', async () => {
    open(step(1, { neverRepeat: toySays('once') }))
    toy.answers = [() => lost]
    const save = toy.ports.save.bind(toy.ports)
    toy.ports.save = (run) => (run.state === 'running' ? save(run) : Promise.resolve())
    await toy.go()
    expect(toy.disk()).toMatchObject({ state: 'running', steps: [{ state: 'failed' }] })
    expect(await toy.restart()).toMatchObject({ state: 'needs-attention', problem: toySays('once') })
    expect(toy.sent).toHaveLength(1)
  })

  test('is not sent again during a freeze, after a cancellation, or against the guard', async () => {
    const doubted = async (change: () => void, more: Partial<Step> = {}) => {
      open(step(1, more))
      toy.answers = [() => (change(), lost)]
      await toy.go()
      expect(toy.sent).toHaveLength(1)
      return toy.run
    }
    expect(await doubted(() => (toy.shut = 'freeze'))).toMatchObject({ state: 'paused', pausedFor: 'freeze' })
    expect((await doubted(() => transition(toy.run, { kind: 'cancel' }))).state).toBe('needs-attention')
    expect(
      (await doubted(() => undefined, { guard: async () => (toy.sent.length > 0 ? toySays('against') : null) })).state,
    ).toBe('needs-attention')
    expect(
      (await doubted(() => undefined, { guard: async () => (toy.sent.length > 0 && (toy.shut = 'freeze'), null) }))
        .state,
    ).toBe('paused')
  })
})

describe('a task', () => {
  const task = { act: setTo(1, true) }

  test('is followed after a restart, and never started twice', async () => {
    open(step(1, task))
    toy.answers = [asTask('UPID:one')]
    toy.onTask = () => {
      throw new PveUnreachable('away')
    }
    expect(await toy.go()).toMatchObject({ state: 'paused', pausedFor: 'pve' })
    toy.onTask = () => undefined
    expect((await toy.restart()).state).toBe('succeeded')
    expect(toy.sent).toHaveLength(1)
  })

  test('that cannot be queried for days does not add a line for each try', async () => {
    const verify = async () => {
      throw new PveUnreachable('away')
    }
    open(step(1, { ...task, verify }))
    toy.answers = [asTask('UPID:one')]
    await toy.go()
    const { length } = toy.notes
    for (let pve = 0; pve < 5; pve += 1) await toy.go()
    expect(toy.notes).toHaveLength(length)
    open(step(1, { ...task, verify }))
    toy.answers = [() => lost]
    await toy.go()
    const before = toy.notes.length
    for (let pve = 0; pve < 5; pve += 1) await toy.go()
    expect(toy.notes.length).toBe(before)
  })

  test('that failed needs a user, unless it leaves nothing behind', async () => {
    open(step(1, task))
    toy.answers = [() => ({ kind: 'task', upid: 'a' })]
    toy.ends = [taskFailed]
    expect(await toy.go()).toMatchObject({ state: 'needs-attention', steps: [{ words: 'it broke' }] })
    open(step(1, { ...task, atomic: true }))
    toy.answers = [() => ({ kind: 'task', upid: 'a' })]
    toy.ends = [taskFailed]
    expect((await toy.go()).state).toBe('failed')
    open(step(1, { ...task, atomic: true }))
    toy.answers = [() => ({ kind: 'task', upid: 'a' })]
    toy.ends = [{ outcome: 'lost', words: '', warnings: 0 }]
    expect(await toy.go()).toMatchObject({ state: 'needs-attention', problem: { key: 'engine.task-lost' } })
  })

  test('that failed and changed nothing does not need a user', async () => {
    const failing = async (more: Partial<Step>) => {
      open(step(1, { ...task, ...more }))
      toy.answers = [() => ({ kind: 'task', upid: 'a' })]
      toy.ends = [taskFailed]
      return toy.go()
    }
    expect(await failing({ isUnchanged: async () => true })).toMatchObject({
      state: 'failed',
      steps: [{ untouched: true }],
    })
    expect((await failing({ isUnchanged: async () => false })).state).toBe('needs-attention')
    // With an undo, the undo’s check decides this too.
    expect((await failing(toyUndo(world))).state).toBe('failed')
  })

  test('that failed still counts as failed if the requested state existed before it', async () => {
    const failing = async (more: Partial<Step>, onSend: () => void) => {
      open(step(1, { ...task, ...more }))
      toy.answers = [() => (onSend(), { kind: 'task', upid: 'a' })]
      toy.ends = [taskFailed]
      return toy.go()
    }
    const nothing = () => undefined
    expect((await failing({ verify: async () => null }, nothing)).state).toBe('needs-attention')
    // Someone else was faster: the requested state exists now, and did not before.
    expect((await failing({}, () => (toy.value = 1))).state).toBe('succeeded')
    // The check sees less than what was requested.
    expect((await failing({ provenByTask: true }, () => (toy.value = 1))).state).toBe('needs-attention')
  })

  test('that failed may be sent with other values, which later steps use', async () => {
    const found = { name: 'new' }
    const filename = output('first', 'name', 'old')
    const named = (value: number, isTask: boolean) =>
      rawAct('POST', '/toy', {
        parameters: { value, name: text`${filename}` },
        task: isTask ? { types: ['toy'], id: '1' } : null,
      })
    open(
      step(1, {
        id: 'first',
        act: named(1, true),
        retry: async () => ({ says: toySays('other'), afterSec: 0, found }),
      }),
      step(2, { act: named(2, false) }),
    )
    toy.answers = [() => ({ kind: 'task', upid: 'a' }), asTask('b')]
    toy.ends = [taskFailed, taskOk]
    expect(await toy.go()).toMatchObject({ state: 'succeeded', steps: [{ problem: toySays('other') }, {}] })
    expect(toy.sent.map((call) => call.kind === 'pve' && call.parameters['name'])).toEqual(['old', 'new', 'new'])
  })

  test.for([
    [2, 'succeeded'],
    [3, 'failed'],
  ] as const)('whose worker PVE loses %i times has %s', async ([times, state]) => {
    open(step(1, task))
    const lost = () => ({ kind: 'refused' as const, words: 'got no worker upid - start worker failed' })
    toy.answers = [...Array.from({ length: times }, () => lost), asTask('a')]
    toy.ends = [taskOk]
    expect(await toy.go()).toMatchObject({ state, steps: [{ tries: 3 }] })
  })

  test('that has run is not repeated because a worker of its own was lost', async () => {
    open(step(1, task))
    toy.answers = [() => ({ kind: 'task', upid: 'a' }), asTask('b')]
    toy.ends = [{ ...taskFailed, words: 'got no worker upid - start worker failed' }, taskOk]
    await toy.go()
    expect(toy.sent).toHaveLength(1)
  })

  test('that failed may be repeated if the runbook has a reason', async () => {
    open(step(1, { ...task, retry: async () => ({ says: toySays('again'), afterSec: 5 }) }))
    toy.answers = [() => ({ kind: 'task', upid: 'a' }), asTask('b')]
    toy.ends = [taskFailed, taskOk]
    expect(await toy.go()).toMatchObject({ state: 'succeeded', steps: [{ tries: 2, upid: 'b' }] })
    expect(toy.run.steps[0]).not.toHaveProperty('againAt')
    expect(toy.notes).toContain('again-in-5')
  })

  test('is ended by cancelling if possible, but not during a freeze', async () => {
    const stop = () => setTo(-1)
    open(step(1, { ...task, stopTask: stop, undo: 'nothing-to-undo' }))
    toy.answers = [() => ({ kind: 'task', upid: 'a' })]
    toy.onTask = () => transition(toy.run, { kind: 'cancel' })
    toy.ends = [taskFailed]
    expect(await toy.go()).toMatchObject({
      state: 'cancelled',
      steps: [{ state: 'failed', problem: { key: 'engine.cancelled-task' } }],
    })
    expect(toy.sent.map(valueOf)).toEqual([1, -1])
    open(step(1, { ...task, stopTask: stop }))
    toy.answers = [asTask('a')]
    toy.onTask = () => void (transition(toy.run, { kind: 'cancel' }), (toy.shut = 'freeze'))
    await toy.go()
    expect(toy.sent.map(valueOf)).toEqual([1])
  })
})

describe('a manual step', () => {
  test('waits for its effect, and nothing is sent', async () => {
    open(step(1))
    toy.answers = [() => ({ kind: 'by-hand' })]
    expect(await toy.go()).toMatchObject({ state: 'paused', pausedFor: 'person' })
    await toy.go()
    expect(toy.run.state).toBe('paused')
    toy.value = 1
    expect((await toy.restart()).state).toBe('succeeded')
    expect(toy.sent).toHaveLength(1)
  })

  test('continues if the command is run during the last check, and fails if its reason no longer exists', async () => {
    const act = {
      kind: 'shell',
      node: 'a',
      command: { name: 'guest-config-move', kind: 'qemu', vmid: 1, from: 'b', to: 'a' },
    } as const
    let meanwhile: number | null = null
    const guard = async () => {
      if (meanwhile === null) return null
      toy.value = meanwhile
      return toySays('against')
    }
    for (const [value, state] of [
      [1, 'succeeded'],
      [0, 'needs-attention'],
    ] as const) {
      meanwhile = null
      open(step(1, { act, guard }))
      toy.answers = [() => ({ kind: 'by-hand' })]
      expect(await toy.go()).toMatchObject({ state: 'paused', pausedFor: 'person' })
      meanwhile = value
      expect((await toy.go()).state).toBe(state)
    }
  })
})

describe('undoing', () => {
  const failing = () => step(9, { guard: async () => toySays('against') })

  test('happens without asking if it is harmless', async () => {
    open(undoable(1, {}, true), failing())
    expect(await toy.go()).toMatchObject({ state: 'undone', steps: [{ state: 'undone' }, {}] })
    expect(toy.value).toBe(0)
  })

  test('keeps what cannot be undone, and reports it', async () => {
    open(step(1), undoable(2), failing())
    await toy.go()
    transition(toy.run, { kind: 'undo' })
    expect(await toy.go()).toMatchObject({
      state: 'needs-attention',
      problem: { key: 'engine.kept' },
      steps: [{ state: 'kept' }, { state: 'undone' }, {}],
    })
  })

  test('asks before it overwrites later changes by others, also in runs that did not save their result', async () => {
    const over = {
      now: async () => ({ value: String(toy.value) }),
      wrote: { value: '5' },
      back: () => ({ value: '0' }),
    }
    const back = toyUndo(world).undo
    if (typeof back !== 'object' || !('act' in back)) throw new Error('the toy has no way back')
    const verify = async () => (toy.value === 5 ? null : toySays('otherwise'))
    for (const isOld of [false, true]) {
      open(undoable(5, { verify, undo: { ...back, overwrites: over } }))
      expect((await toy.go()).state).toBe('succeeded')
      if (isOld) for (const record of toy.run.steps) Reflect.deleteProperty(record, 'left')
      toy.value = 7
      transition(toy.run, { kind: 'undo' })
      const since = [{ step: 'to-5', what: 'value', says: null, left: '5', now: '7', back: '0' }]
      expect(await toy.go()).toMatchObject({ state: 'needs-attention', since })
      expect(toy.sent).toHaveLength(1)
      transition(toy.run, { kind: 'undo', overwrite: true })
      expect((await toy.go()).state).toBe('undone')
      expect(toy.value).toBe(0)
    }
  })

  async function stuck(...answers: Toy['answers']) {
    open(undoable(1), failing())
    await toy.go()
    expect(toy.run.state).toBe('needs-attention')
    toy.answers = answers
    transition(toy.run, { kind: 'undo' })
  }

  test('waits for a freeze without a line for each check', async () => {
    await stuck()
    toy.shut = 'freeze'
    for (let pve = 0; pve < 4; pve += 1) await toy.go()
    expect(toy.run).toMatchObject({ state: 'paused', pausedFor: 'freeze' })
    expect(toy.sent).toHaveLength(1)
    expect(toy.notes.filter((note) => note === 'paused-freeze')).toHaveLength(1)
    toy.shut = null
    expect((await toy.go()).state).toBe('undone')
  })

  test('is sent once, whatever happens while its task is running', async () => {
    await stuck(() => ({ kind: 'task', upid: 'UPID:back' }))
    toy.onTask = () => {
      throw new PveUnreachable('away')
    }
    await toy.go()
    expect(toy.run.state).toBe('paused')
    toy.onTask = () => (toy.value = 0)
    expect((await toy.restart()).state).toBe('undone')
    expect(toy.sent).toHaveLength(2)
  })

  test('reads the result if the answer is lost', async () => {
    await stuck((act) => ((toy.value = valueOf(act)), lost))
    expect((await toy.go()).state).toBe('undone')
    await stuck(() => lost)
    toy.found = 'UPID:back'
    toy.onTask = () => (toy.value = 0)
    expect((await toy.go()).state).toBe('undone')
    expect(toy.sent).toHaveLength(2)
  })

  test.each(['retry', 'give-up'] as const)(
    'that its guard refuses leaves a successful run so after %s',
    async (kind) => {
      const guarded = undoable(1)
      Object.assign(guarded.undo, { guard: async () => toySays('against') })
      await open(guarded).go()
      transition(toy.run, { kind: 'undo' })
      expect(await toy.go()).toMatchObject({ state: 'needs-attention', problem: toySays('against') })
      transition(toy.run, { kind, at: 0 })
      if (kind === 'retry') await toy.go()
      expect(toy.run).toMatchObject({ state: 'succeeded', problem: null, steps: [{ state: 'done', problem: null }] })
      expect(toy.sent).toHaveLength(1)
    },
  )

  test('that fails needs a user', async () => {
    await stuck(() => ({ kind: 'refused', words: 'no' }))
    expect(await toy.go()).toMatchObject({
      state: 'needs-attention',
      steps: [{ state: 'undo-failed', words: 'no' }, {}],
    })
    await stuck(() => ({ kind: 'task', upid: 'x' }))
    toy.ends = [taskFailed]
    expect(await toy.go()).toMatchObject({ state: 'needs-attention', problem: { key: 'engine.task-failed-words' } })
  })

  test('is tried again if it could not be sent', async () => {
    await stuck(() => {
      throw new PveUnreachable('away')
    })
    expect(await toy.go()).toMatchObject({ state: 'paused', pausedFor: 'pve' })
    expect((await toy.restart()).state).toBe('undone')
  })
})

describe('trying again', () => {
  test('does not forget that the first try may have changed something', async () => {
    let against = false
    open(undoable(5, { guard: async () => (against ? toySays('against') : null) }))
    toy.answers = [() => ((toy.value = 3), lost), () => lost]
    await toy.go()
    expect(toy.run.state).toBe('needs-attention')
    against = true
    transition(toy.run, { kind: 'retry' })
    expect((await toy.go()).state).toBe('needs-attention')
    against = false
    transition(toy.run, { kind: 'retry' })
    toy.answers = [() => ((toy.value = 4), lost), () => lost]
    await toy.go()
    transition(toy.run, { kind: 'undo' })
    expect((await toy.go()).state).toBe('undone')
    // The state before the very first try.
    expect(toy.value).toBe(0)
  })

  test.each([
    ['fails twice', new ReadFailed('no certificate'), 2, 'succeeded'],
    ['keeps failing', new ReadFailed('no certificate'), Infinity, 'needs-attention'],
    ['is forbidden', new ReadRefused('403'), 2, 'needs-attention'],
  ])('a read that %s while a step waits', async (_, error, times, state) => {
    let reads = 0
    open(step(1), step(2, { act: null, verify: async () => (++reads <= times ? Promise.reject(error) : null) }))
    expect((await toy.go()).state).toBe(state)
  })

  test('follows a task that is still running instead of starting another', async () => {
    open(step(1, { act: setTo(1, true) }))
    toy.answers = [asTask('UPID:one')]
    toy.onTask = () => {
      throw new ReadRefused('403')
    }
    expect(await toy.go()).toMatchObject({ state: 'needs-attention', problem: { key: 'engine.look-refused' } })
    toy.onTask = () => undefined
    transition(toy.run, { kind: 'retry' })
    expect(await toy.go()).toMatchObject({ state: 'succeeded', problem: null })
    expect(toy.sent).toHaveLength(1)
  })

  test('does not repeat steps that were done and cannot be undone', async () => {
    open(step(1, { neverRepeat: toySays('once') }), undoable(2), step(9, { guard: async () => toySays('against') }))
    await toy.go()
    transition(toy.run, { kind: 'undo' })
    await toy.go()
    transition(toy.run, { kind: 'retry' })
    await toy.go()
    expect(toy.sent.map(valueOf)).toEqual([1, 2, 1, 2])
    expect(toy.run.steps.map((candidate) => candidate.state)).toEqual(['done', 'done', 'failed'])
  })
})

test('a bug in Steward is reported, and causes no write', async () => {
  open(step(1, { guard: async () => Promise.reject(new TypeError('oops')) }))
  expect(await toy.go()).toMatchObject({ state: 'failed', problem: { key: 'engine.broken' } })
  expect(toy.run.endedAt).not.toBeNull()
  expect(toy.sent).toEqual([])
})

test('a run fails if the steps of its runbook have changed since its start', async () => {
  open(step(1))
  toy.run.steps = []
  expect(await toy.go()).toMatchObject({ state: 'failed', problem: { key: 'engine.look-refused' } })
})
