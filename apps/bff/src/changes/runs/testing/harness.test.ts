import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { caseGroups, cases } from './harness-cases.ts'
import { batchCases } from './harness-cases/batches.ts'
import { testedRunbooks } from './harness-rig.ts'

test('every runbook has a case', () => {
  const withCase = [...cases, ...batchCases].map(({ runbook }) => runbook)
  expect(new Set(withCase)).toEqual(new Set(testedRunbooks.map(({ id }) => id)))
})

test('every group of cases has a test file', () => {
  const files = [...Object.keys(caseGroups), 'batches'].map((group) => `${group}.slow.test.ts`)
  expect(readdirSync(join(import.meta.dirname, 'harness-groups')).toSorted()).toEqual(files.toSorted())
})
