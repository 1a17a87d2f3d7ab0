// @vitest-environment happy-dom
import { act, renderHook } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { useEarlyPress } from './use-early-press.ts'

type View = Parameters<typeof useEarlyPress>[0]
const plan: View['plan'] = {
  checks: [],
  impact: { downtime: 'none', data: 'none', says: null },
  confirm: null,
  needsRoot: false,
}

test.for<[string, Partial<View>, number]>([
  ['starts once if its plan says nothing new', {}, 1],
  ['waits for its plan', { isOutdated: true }, 0],
  ['is dropped if the user types on', { inputText: '40' }, 0],
  [
    'is dropped for a new warning',
    { plan: { ...plan, checks: [{ id: 'a', level: 'warning', says: { key: 'a' } }] } },
    0,
  ],
  ['is dropped for a new downtime', { plan: { ...plan, impact: { ...plan.impact, downtime: 'restart' } } }, 0],
])('a press right after typing %s', ([, next, starts]) => {
  const start = vi.fn<() => void>()
  const initialProps: View = { plan, isOutdated: true, inputText: '4' }
  const { result, rerender } = renderHook((view) => useEarlyPress(view, start), { initialProps })
  act(() => result.current())
  rerender({ ...initialProps, isOutdated: false, ...next })
  rerender({ ...initialProps, isOutdated: false, ...next })
  expect(start).toHaveBeenCalledTimes(starts)
})
