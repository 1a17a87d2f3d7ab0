import type { RunCheck, RunPlan } from '@steward/contracts'
import { expect, test } from 'vitest'
import { isHarmless } from './use-inline-run.ts'

const startWith = (check: Partial<RunCheck>) =>
  ({
    blocked: false,
    busyWith: null,
    confirm: null,
    impact: { data: 'none', downtime: 'none' },
    checks: [check],
  }) as RunPlan

test('a warning opens the plan of a harmless change, unless it only names what could not be checked', () => {
  expect(isHarmless(startWith({ level: 'warning' }))).toBe(false)
  expect(isHarmless(startWith({ level: 'warning', unchecked: true }))).toBe(true)
})
