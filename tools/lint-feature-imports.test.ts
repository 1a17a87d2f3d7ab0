import { join } from 'node:path'
import { parseSync, Visitor } from 'vite'
import { expect, test } from 'vitest'
import { featureImportsRule } from './lint-feature-imports.ts'

test.each([
  ["import { describeRebuild } from '@steward/runbooks'", true],
  ["import { describeRebuild as describe } from '@steward/runbooks'", true],
  ["import { serverTraitsOf } from '@steward/runbooks'", false],
  ["import { readRecoveryPlan } from '../../rebuild/recovery-plan.ts'", true],
  ["import * as plans from '../../rebuild/recovery-plan.ts'", true],
  ["import type { Rows } from '../../updates/guests/rows.ts'", false],
  ["import { type Rows } from '../../updates/guests/rows.ts'", false],
  ["import { AppError } from '../../runtime/app-error.ts'", false],
])('%j imports a feature: %s', (text, expected) => {
  const filename = join(import.meta.dirname, '../apps/bff/src/changes/runs/sample.ts')
  const messages = []
  const report = ({ message }: { message: string }) => void messages.push(message)
  new Visitor(featureImportsRule.create({ filename, report })).visit(parseSync(filename, text).program)
  expect(messages.length > 0).toBe(expected)
})
