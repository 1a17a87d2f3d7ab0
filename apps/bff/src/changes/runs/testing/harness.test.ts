import { join } from 'node:path'
import { pveValidationMethods } from '@steward/pve-client'
import { effectsOfCall, outputLookupFor, type Act, type RunRecord } from '@steward/runbooks'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { startSimulator, type Simulator } from '@steward/testing/start-simulator'
import { planAgain, tryRun, type Fault } from './harness.ts'
import { cases } from './harness-cases.ts'
import { findTestedRunbook, withoutVolatileValues, openRig, testedRunbooks, type HarnessCase } from './harness-rig.ts'

/**
 * Tests every runbook in a simulated world: it succeeds; each step can be repeated; after a refused write or a lost
 * answer it ends as before or says what it needs; and if the process is killed after any save, the result is the same
 * and nothing is sent twice.
 */
const dispatcher = join(import.meta.dirname, '../../channel/steward-dispatch.sh')
const simulators: Simulator[] = []
const free: Simulator[] = []
const waiting: ((simulator: Simulator) => void)[] = []
// Each trial needs a world of its own. More processes would spend more on warming up than they save.
beforeAll(async () => {
  simulators.push(
    ...(await Promise.all([0, 1, 2].map(() => startSimulator(['--scenario', 'healthy', '--dispatcher', dispatcher])))),
  )
  free.push(...simulators)
})
afterAll(async () => {
  const asked = await Promise.all(simulators.map((one) => one.ask<{ byCall: Record<string, number> }>('/requests')))
  await Promise.all(simulators.map((simulator) => simulator.stop()))
  const writes = new Set(asked.flatMap(({ byCall }) => Object.keys(byCall)).filter((key) => !key.startsWith('GET ')))
  // PVE's code was read for each of these calls to find checks beyond its schema (docs/generated/pve-calls.md).
  expect([...writes].filter((key) => !(key in pveValidationMethods))).toEqual([])
})

async function inWorld(trial: (simulator: Simulator) => Promise<void>) {
  const simulator = free.pop() ?? (await new Promise<Simulator>((resolve) => waiting.push(resolve)))
  try {
    await trial(simulator)
  } finally {
    const next = waiting.shift()
    if (next) next(simulator)
    else free.push(simulator)
  }
}

test('every runbook has a case', () => {
  expect(new Set(cases.map((one) => one.runbook))).toEqual(new Set(testedRunbooks.map((book) => book.id)))
})

/** The result without faults, computed once for all comparisons. */
const plain = new WeakMap<HarnessCase, ReturnType<typeof tryRun>>()
function withoutFault(simulator: Simulator, one: HarnessCase) {
  const outcome = plain.get(one) ?? tryRun(simulator, one)
  plain.set(one, outcome)
  return outcome
}

const nameOf = ({ runbook, input, scenario }: HarnessCase) => `${runbook} ${JSON.stringify(input)} in ${scenario}`
const hasOnce = (record: RunRecord) =>
  findTestedRunbook(record.runbook)
    ?.steps(record.input, record.facts, outputLookupFor(record))
    .some((step) => step.neverRepeat !== undefined) ?? false

describe.concurrent.each(cases.map((one) => [nameOf(one), one] as const))('%s', (_, one) => {
  test('succeeds, and each step can be repeated', () =>
    inWorld(async (simulator) => {
      const outcome = await withoutFault(simulator, one)
      expect(outcome.record, JSON.stringify(outcome.record.steps)).toMatchObject({ state: 'succeeded', problem: null })
      if (hasOnce(outcome.record)) return
      const twice = await tryRun(simulator, one, { twice: true })
      if (one.refusesTwice !== undefined) {
        expect(twice.record.problem?.key).toBe(one.refusesTwice)
        expect(twice.record.steps.every((step) => step.tries === 0)).toBe(true)
      } else expect(twice.record.state, JSON.stringify(twice.record)).toBe('succeeded')
      expect(withoutVolatileValues(twice.world)).toEqual(withoutVolatileValues(outcome.world))
    }))

  test('declares the effect of each call that it sends, and of each undo', () =>
    inWorld(async (simulator) => {
      expect(undeclaredEffects((await withoutFault(simulator, one)).record)).toEqual([])
    }))

  test('also succeeds on the oldest release', () =>
    inWorld(async (simulator) => {
      const { record } = await tryRun(simulator, { ...one, pve: '8.4' })
      expect(record, JSON.stringify(record.steps)).toMatchObject({ state: 'succeeded', problem: null })
    }))

  test('has the same plan a minute later, after an hour and after midnight', () =>
    inWorld(async (simulator) => {
      const toMidnight = 86_400 - (Math.floor(Date.now() / 1000) % 86_400)
      const [first, ...later] = await planAgain(simulator, one, [60, 3600, toMidnight])
      expect(later).toEqual([first, first, first])
    }))

  test('ends as before or says what it needs if a write is refused or its answer is lost', () =>
    inWorld(async (simulator) => {
      const { writes } = await withoutFault(simulator, one)
      for (let at = 0; at < writes; at += 1)
        for (const how of ['refused', 'answer-lost'] as const) await survivesFault(simulator, one, { at, how })
    }))

  // Runs with many steps have many saves.
  test('ends the same if killed after any save, and nothing is sent twice', { timeout: 300_000 }, () =>
    inWorld(async (simulator) => {
      const whole = await withoutFault(simulator, one)
      for (let save = 1; save <= whole.saves; save += 1) {
        const killed = await tryRun(simulator, one, { killAfterSave: save })
        const told = `killed after save ${save}: ${JSON.stringify(killed.record)}`
        // A step that must not be sent twice may end by asking a user, but never with a second attempt.
        if (killed.record.state === 'needs-attention') expect(killed.record.problem, told).not.toBeNull()
        else expect(killed.record.state, told).toBe('succeeded')
        expect(killed.tasks, told).toBeLessThanOrEqual(whole.tasks)
      }
    }),
  )
})

function undeclaredEffects(record: RunRecord): string[] {
  const book = findTestedRunbook(record.runbook) ?? expect.fail('no runbook')
  const ofRun = book.effects?.(record.input, record.facts) ?? []
  const lacking = (id: string, act: Act | null, declared: readonly { kind: string }[]) =>
    effectsOfCall(act).flatMap((needed) => (declared.some(({ kind }) => kind === needed) ? [] : [`${id}: ${needed}`]))
  return book.steps(record.input, record.facts, outputLookupFor(record)).flatMap(({ id, act, effects = [], undo }) => {
    const before = record.steps.find((step) => step.id === id)?.before ?? null
    const canUndo = typeof undo === 'object' && 'act' in undo
    return [
      ...lacking(id, act, [...effects, ...ofRun]),
      ...(canUndo ? lacking(`undo of ${id}`, undo.act(before), undo.effects?.() ?? []) : []),
    ]
  })
}

async function survivesFault(simulator: Simulator, one: HarnessCase, fault: Fault) {
  const outcome = await tryRun(simulator, one, { fault })
  const { state, problem } = outcome.record
  const told = `write ${fault.at} ${fault.how}: ${JSON.stringify(outcome.record)}`
  if (state === 'failed' || state === 'undone') {
    const before = [outcome.worldBefore]
    if (one.losesPrepared) before.push((await openRig(simulator, { ...one, prepare: [] })).worldBefore)
    expect(before.map(withoutVolatileValues), told).toContainEqual(withoutVolatileValues(outcome.world))
    expect(problem, told).not.toBeNull()
  } else if (state === 'needs-attention') expect(problem, told).not.toBeNull()
  else expect(state, told).toBe('succeeded')
}
