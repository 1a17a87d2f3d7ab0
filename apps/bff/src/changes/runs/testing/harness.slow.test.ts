import { outputLookupFor, type RunRecord } from '@steward/runbooks'
import { describe, expect, test } from 'vitest'
import { planAgain, tryRun, type Fault, type Outcome } from './harness.ts'
import { findTestedRunbook, withoutVolatileValues, openRig, type HarnessCase } from './harness-rig.ts'
import { namedCases, useHarnessSimulator } from './harness-simulator.ts'

const simulator = useHarnessSimulator()

const hasOnce = (record: RunRecord) =>
  findTestedRunbook(record.runbook)
    ?.steps(record.input, record.facts, outputLookupFor(record))
    .some((step) => step.neverRepeat !== undefined) ?? false

describe.each(namedCases)('%s', (_, harnessCase) => {
  let baseline: Promise<Outcome> | undefined
  const withoutFault = () => (baseline ??= tryRun(simulator(), harnessCase))

  test('each step can be repeated', async () => {
    const outcome = await withoutFault()
    expect(outcome.record, JSON.stringify(outcome.record.steps)).toMatchObject({ state: 'succeeded', problem: null })
    if (hasOnce(outcome.record)) return
    const twice = await tryRun(simulator(), harnessCase, { twice: true })
    if (harnessCase.refusesTwice !== undefined) {
      expect(twice.record.problem?.key).toBe(harnessCase.refusesTwice)
      expect(twice.record.steps.every((step) => step.tries === 0)).toBe(true)
    } else expect(twice.record.state, JSON.stringify(twice.record)).toBe('succeeded')
    expect(withoutVolatileValues(twice.world)).toEqual(withoutVolatileValues(outcome.world))
  })

  test('also succeeds on the oldest release', async () => {
    const trial = tryRun(simulator(), { ...harnessCase, pve: '8.4' })
    if (harnessCase.blockedOnOldest !== undefined) {
      await expect(trial).rejects.toThrow(harnessCase.blockedOnOldest)
      return
    }
    const { record } = await trial
    expect(record, JSON.stringify(record.steps)).toMatchObject({ state: 'succeeded', problem: null })
  })

  test('has the same plan a minute later, after an hour and after midnight', async () => {
    const toMidnight = 86_400 - (Math.floor(Date.now() / 1000) % 86_400)
    const [first, ...later] = await planAgain(simulator(), harnessCase, [60, 3600, toMidnight])
    expect(later).toEqual([first, first, first])
  })

  test('ends as before or says what it needs if a write is refused or its answer is lost', async () => {
    const { writes } = await withoutFault()
    for (let at = 0; at < writes; at += 1)
      for (const how of ['refused', 'answer-lost'] as const) await survivesFault(harnessCase, { at, how })
  })

  test('ends the same if killed after any save, and nothing is sent twice', async () => {
    const whole = await withoutFault()
    for (let save = 1; save <= whole.saves; save += 1) {
      const killed = await tryRun(simulator(), harnessCase, { killAfterSave: save })
      const message = `killed after save ${save}: ${JSON.stringify(killed.record)}`
      // A step that must not be sent twice may end by asking a user, but never with a second attempt.
      if (killed.record.state === 'needs-attention') expect(killed.record.problem, message).not.toBeNull()
      else expect(killed.record.state, message).toBe('succeeded')
      expect(killed.tasks, message).toBeLessThanOrEqual(whole.tasks)
    }
  })
})

async function survivesFault(harnessCase: HarnessCase, fault: Fault) {
  const outcome = await tryRun(simulator(), harnessCase, { fault })
  const { state, problem } = outcome.record
  const message = `write ${fault.at} ${fault.how}: ${JSON.stringify(outcome.record)}`
  if (state === 'failed' || state === 'undone') {
    const before = [outcome.worldBefore]
    if (harnessCase.losesPrepared)
      before.push((await openRig(simulator(), { ...harnessCase, prepare: [] })).worldBefore)
    expect(before.map(withoutVolatileValues), message).toContainEqual(withoutVolatileValues(outcome.world))
    expect(problem, message).not.toBeNull()
  } else if (state === 'needs-attention') expect(problem, message).not.toBeNull()
  else expect(state, message).toBe('succeeded')
}
