import type { PausedFor } from '@steward/contracts'
import { type Act } from '../../acts.ts'
import type { AutomaticRollback, Runbook } from '../../define-runbook.ts'
import type { TaskEndNow } from '../../pve-reader.ts'
import { readerWith } from '../../reader/testing.ts'
import type { Step } from '../../step.ts'
import { rawAct } from '../../testing/raw-act.ts'
import type { OutputLookup, Json } from '../../text.ts'
import { advanceRun } from '../advance.ts'
import type { EnginePorts, WriteResult } from '../ports.ts'
import { initialStatus, newStepRecord, type RunRecord } from '../record.ts'

/** A simulated system that consists of one number, which writes set and checks read. */
export type Toy = {
  value: number
  run: RunRecord
  /** The last saved run, as found after a restart. */
  disk: () => RunRecord
  sent: Act[]
  notes: string[]
  shut: PausedFor | null
  /** The results of the next writes, in order; later writes succeed. */
  answers: ((act: Act) => WriteResult)[]
  found: string | null
  ends: TaskEndNow[]
  /** Called each time the engine waits. */
  onSleep: () => void
  onTask: () => void
  now: number
  rollback: AutomaticRollback | null
  ports: EnginePorts
  go(): Promise<RunRecord>
  /** Continues from the saved run. */
  restart(): Promise<RunRecord>
}

export const toySays = (key: string) => ({ key: `toy.${key}` })
export const taskOk: TaskEndNow = { outcome: 'ok', words: 'OK', warnings: 0 }
export const taskFailed: TaskEndNow = { outcome: 'failed', words: 'it broke', warnings: 0 }

export const setTo = (value: number, task = false): Act =>
  rawAct('POST', '/toy', { parameters: { value }, node: 'a', task: task ? { types: ['toy'], id: '1' } : null })

export const valueOf = (act: Act): number => (act.kind === 'pve' ? Number(act.parameters['value']) : NaN)

/** A step that sets the number. */
export function toyStep(toy: () => Toy, to: number, more: Partial<Step> = {}): Step {
  return {
    id: `to-${to}`,
    title: toySays('set'),
    act: setTo(to),
    verify: async () => (toy().value >= to ? null : toySays('not-set')),
    undo: { notPossible: toySays('no-way-back') },
    waitSec: 3,
    ...more,
  }
}

/** Restores the former number. */
export const toyUndo = (toy: () => Toy, harmless = false): Partial<Step> => ({
  capture: async (): Promise<Json> => toy().value,
  undo: {
    says: toySays('undo'),
    act: (before) => setTo(Number(before), true),
    verify: async (_, before) => (toy().value === before ? null : toySays('not-back')),
    harmless,
  },
})

/** The toy world needs no reader, except for a task's log and the state of its node. */
const noReader = readerWith({
  task: { log: async () => [] },
  cluster: { nodes: async () => [] },
  node: { liveness: async () => 'online' },
})

/** `make` returns the same steps, with their outputs known. */
export function openToy(steps: readonly Step[], make: (known: OutputLookup) => readonly Step[] = () => steps): Toy {
  // The engine only uses the steps of a runbook.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  const book = {
    id: 'toy',
    steps: (_input: unknown, _readings: unknown, known: OutputLookup) => make(known),
    automaticRollback: () => toy.rollback,
  } as unknown as Runbook
  let saved = ''
  const toy: Toy = {
    value: 0,
    run: newRun(steps),
    disk: () => JSON.parse(saved),
    sent: [],
    notes: [],
    shut: null,
    answers: [],
    found: null,
    ends: [],
    onSleep: () => undefined,
    onTask: () => undefined,
    now: 1000,
    rollback: null,
    async go() {
      await advanceRun(toy.run, book, toy.ports)
      return toy.run
    },
    async restart() {
      toy.run = toy.disk()
      return toy.go()
    },
    ports: {
      inTurn: (work) => work(),
      replacedGuest: async () => null,
      noteWrittenGuest: async () => {},
      pve: noReader,
      proof: noReader,
      now: () => toy.now,
      monotonic: () => toy.now,
      async sleep(ms) {
        toy.now += ms / 1000
        toy.onSleep()
      },
      async save(run) {
        saved = JSON.stringify(run)
      },
      note: async (_, { text }) => void toy.notes.push(text),
      gate: () => toy.shut,
      async send(_, act) {
        toy.sent.push(act)
        const answer = toy.answers.shift()
        if (answer) return answer(act)
        toy.value = valueOf(act)
        return { kind: 'done' }
      },
      findTask: async () => toy.found,
      async waitTask(_, cancelled) {
        toy.onTask()
        if (cancelled()) return 'cancelled'
        return toy.ends.shift() ?? taskOk
      },
    },
  }
  return toy
}

const newRun = (steps: readonly Step[]): RunRecord => ({
  id: 1,
  cluster: 'cluster',
  runbook: 'guest-power',
  input: null,
  facts: null,
  ...initialStatus('lena@pve', { kind: 'user' }),
  readingsVersion: 1,
  elsewhere: {},
  viaSsh: [],
  address: '127.0.0.1',
  key: 'toy',
  startedAt: 1000,
  parent: null,
  steps: steps.map((step) => newStepRecord(step.id)),
})
