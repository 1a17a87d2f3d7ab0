import { expect, test } from 'vitest'
import { batchCases } from '../harness-cases/batches.ts'
import { useHarnessSimulator, withNames } from '../harness-simulator.ts'
import { tryBatch } from '../harness.ts'

// A batch sends nothing itself. The runbooks of its child runs meet the faults in their own cases.
const simulator = useHarnessSimulator()

test.each(withNames(batchCases))('each child run of %s succeeds', async (_, batchCase) => {
  const children = await tryBatch(simulator(), batchCase)
  expect(children.map(({ runbook }) => runbook)).toEqual(batchCase.children)
  expect(children.filter(({ state }) => state !== 'succeeded')).toEqual([])
})
