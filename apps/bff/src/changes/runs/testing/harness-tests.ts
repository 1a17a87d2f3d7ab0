import type { Simulator } from '@steward/testing/start-simulator'
import { describe, expect, test } from 'vitest'
import { exceptions } from './harness-cases/exceptions.ts'
import { openRig, withoutVolatileValues, type HarnessCase } from './harness-rig.ts'
import { useHarnessSimulator, withNames } from './harness-simulator.ts'
import { planAgain, refusalWords, tryRun, type Interruption, type Outcome } from './harness.ts'

/** `whole` is the outcome without a fault. */
type Subject = { simulator: Simulator; testCase: HarnessCase; whole: Outcome }

/** Declares the tests that each case of a runbook must pass. */
export function testCases(cases: readonly HarnessCase[]): void {
  const simulator = useHarnessSimulator()

  describe.each(withNames(cases.map((one) => ({ ...one, ...exceptions[one.runbook] }))))('%s', (_, testCase) => {
    let repeated: Promise<Outcome> | undefined
    const runTwice = () => (repeated ??= tryRun(simulator(), testCase, { twice: true }))
    async function subject(): Promise<Subject> {
      const last = await runTwice()
      return { simulator: simulator(), testCase, whole: last.first ?? last }
    }

    test('succeeds, and each step can be repeated', async () => {
      const last = await runTwice()
      expectSuccess(last.first ?? last)
      if (!last.first) return
      if (testCase.refusesTwice === undefined) expect(last.record.state, JSON.stringify(last.record)).toBe('succeeded')
      else {
        expect(last.record.problem?.key).toBe(testCase.refusesTwice)
        expect(last.numbered).toEqual([])
      }
      expect(withoutVolatileValues(last.world)).toEqual(withoutVolatileValues(last.first.world))
    })

    test('also succeeds on the oldest release', async () => {
      const trial = tryRun(simulator(), { ...testCase, pve: '8.4' })
      if (testCase.blockedOnOldest === undefined) expectSuccess(await trial)
      else await expect(trial).rejects.toThrow(testCase.blockedOnOldest)
    })

    test('has the same plan in another minute, hour and day', async () => {
      const { first, later } = await planAgain(simulator(), testCase, [61, 3600, 86_400])
      expect(later).toBe(first)
    })

    test('leaves nothing, or asks about what it has left, if a write is refused', async () => {
      const given = await subject()
      for (const [number, { step, isManual }] of given.whole.numbered.entries())
        if (!isManual) await expectRefusalHandled(given, number, step)
    })

    test.each([
      ['killed after any save, or just before any write', 'killed-before'],
      ['killed just after any write', 'killed-after'],
      ['the answer to any write is lost', 'answer-lost'],
    ] as const)('ends the same if %s, and nothing is sent twice', async (_title, how) => {
      await expectInterruptionsHandled(await subject(), how)
    })
  })
}

function expectSuccess({ record }: Outcome): void {
  expect(record, JSON.stringify(record.steps)).toMatchObject({ state: 'succeeded', problem: null })
}

function expectSameEnd(outcome: Outcome, whole: Outcome): void {
  expectSuccess(outcome)
  expect(withoutVolatileValues(outcome.world)).toEqual(withoutVolatileValues(whole.world))
}

const failedSteps = ({ record }: Outcome) => record.steps.filter(({ state }) => state === 'failed')

/** One run meets an interruption at each write. Only where it stops to ask the user does a new one take the rest. */
async function expectInterruptionsHandled({ simulator, testCase, whole }: Subject, how: Interruption): Promise<void> {
  const { asksUser = [], sentAgain = [] } = testCase
  const mayRepeat = (step: string) => how !== 'killed-before' && sentAgain.includes(step)
  // A kill before a write is one after the save of its intent. The other saves go on after the last write.
  const killAfterSaves = how === 'killed-before'
  for (let from = 0; from < whole.numbered.length || killAfterSaves;) {
    const outcome = await tryRun(simulator, testCase, { interrupt: { how, from }, killAfterSaves, isKnownSafe: true })
    const writes = outcome.writes.filter(
      (step, at, all) => !(mayRepeat(step) && all[at - 1] === step && all[at - 2] !== step),
    )
    const step = outcome.numbered.at(-1)?.step ?? ''
    if (outcome.record.state !== 'needs-attention' || !asksUser.includes(step)) {
      expectSameEnd(outcome, whole)
      expect(writes).toEqual(whole.writes)
      if (killAfterSaves) expect(outcome.kills).toBeGreaterThan(2 * whole.numbered.length - from)
      return
    }
    expect(failedSteps(outcome)).toMatchObject([{ id: step, tries: 1, problem: outcome.record.problem }])
    expect(writes.filter((sent, at) => writes.indexOf(sent) < at)).toEqual([])
    expect(outcome.numbered.length).toBeGreaterThan(from)
    from = outcome.numbered.length
  }
}

async function expectRefusalHandled({ simulator, testCase, whole }: Subject, refuse: number, step: string) {
  const outcome = await tryRun(simulator, testCase, { refuse, isKnownSafe: true })
  const { record, writes } = outcome
  const message = `${step} was refused: ${JSON.stringify(record)}`
  const count = (steps: readonly string[], wanted: string) => steps.filter((sent) => sent === wanted).length
  const sentTwice = writes.filter((sent) => count(writes, sent) > Math.max(1, count(whole.writes, sent)))
  expect(sentTwice, message).toEqual([])
  if (testCase.optional?.includes(step) && record.state === 'succeeded') return expectSameEnd(outcome, whole)
  expect(record.problem, message).not.toBeNull()
  if (record.state === 'needs-attention') {
    // The user decides about the other writes and manual steps, and is told of the refusal.
    expect(outcome.numbered.length, message).toBeGreaterThan(1)
    expect(failedSteps(outcome), message).toContainEqual(
      expect.objectContaining({ id: step, words: refusalWords, problem: record.problem }),
    )
    return
  }
  expect(['failed', 'undone'], message).toContain(record.state)
  const before = [outcome.worldBefore]
  if (testCase.losesPrepared) before.push((await openRig(simulator, { ...testCase, prepare: [] })).worldBefore)
  expect(before.map(withoutVolatileValues), message).toContainEqual(withoutVolatileValues(outcome.world))
}
