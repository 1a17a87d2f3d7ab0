import { expect, test } from 'vitest'
import { tryRun } from './harness.ts'
import { cases } from './harness-cases.ts'
import { testedRunbooks } from './harness-rig.ts'
import { namedCases, useHarnessSimulator } from './harness-simulator.ts'

// Runs every runbook once. `harness.slow.test.ts` runs the same cases with faults.
const simulator = useHarnessSimulator()

test('every runbook has a case', () => {
  expect(new Set(cases.map((testCase) => testCase.runbook))).toEqual(new Set(testedRunbooks.map((book) => book.id)))
})

test.each(namedCases)('%s succeeds', async (_, harnessCase) => {
  const { record } = await tryRun(simulator(), harnessCase)
  expect(record, JSON.stringify(record.steps)).toMatchObject({ state: 'succeeded', problem: null })
})
