import { effectsOfCall, outputLookupFor, type Act, type RunRecord } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { tryRun } from './harness.ts'
import { cases } from './harness-cases.ts'
import { findTestedRunbook, testedRunbooks } from './harness-rig.ts'
import { namedCases, useHarnessSimulator } from './harness-simulator.ts'

// Runs every runbook once. `harness.slow.test.ts` runs the same cases with faults.
const simulator = useHarnessSimulator()

test('every runbook has a case', () => {
  expect(new Set(cases.map((one) => one.runbook))).toEqual(new Set(testedRunbooks.map((book) => book.id)))
})

test.each(namedCases)('%s succeeds, and declares the effect of each call and each undo', async (_, harnessCase) => {
  const { record } = await tryRun(simulator(), harnessCase)
  expect(record, JSON.stringify(record.steps)).toMatchObject({ state: 'succeeded', problem: null })
  expect(undeclaredEffects(record)).toEqual([])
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
