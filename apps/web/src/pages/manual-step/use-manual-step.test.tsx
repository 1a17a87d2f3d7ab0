import type { ManualStep } from '@steward/contracts'
import { act, renderHook } from '@testing-library/react'
import { expect, test } from 'vitest'
import { useManualStep } from './use-manual-step.ts'

test('a step stays until its command has ended, although the run has gone on', () => {
  const run: { manual?: ManualStep } = { manual: { run: 1 } as ManualStep }
  const { result, rerender } = renderHook(useManualStep, { initialProps: run })
  act(() => result.current.onRunning(true))
  rerender({})
  expect(result.current.manual).toBe(run.manual)
  act(() => result.current.onRunning(false))
  expect(result.current.manual).toBeNull()
})
