import { act, renderHook } from '@testing-library/react'
import { expect, test } from 'vitest'
import { useEarlyPress } from './use-early-press.ts'

type View = Parameters<typeof useEarlyPress>[0]
const plan: NonNullable<View['plan']> = {
  checks: [],
  impact: { downtime: 'none', data: 'none', says: null },
  confirm: null,
  needsRoot: false,
}

test.for<[string, Partial<View>, number]>([
  ['starts once if its plan says nothing new', {}, 1],
  ['is dropped if its plan cannot be made', { plan: undefined }, 0],
  [
    'is dropped for a new consequence',
    { plan: { ...plan, checks: [{ id: 'a', level: 'ok', informs: true, says: { key: 'a' } }] } },
    0,
  ],
  ['waits for its plan', { isWaiting: true }, 0],
  ['is dropped if the user types on', { inputText: '40' }, 0],
  [
    'is dropped for a new warning',
    { plan: { ...plan, checks: [{ id: 'a', level: 'warning', says: { key: 'a' } }] } },
    0,
  ],
  ['is dropped for a new downtime', { plan: { ...plan, impact: { ...plan.impact, downtime: 'restart' } } }, 0],
])('a press right after typing %s', ([, next, starts]) => {
  for (const shown of [plan, undefined]) {
    let due = 0
    const initialProps: View = { plan: shown, isWaiting: true, inputText: '4' }
    const { result, rerender } = renderHook(
      (view) => {
        const press = useEarlyPress(view)
        due += Number(press.isDue)
        return press
      },
      { initialProps },
    )
    act(() => result.current.keep())
    rerender({ ...initialProps, plan, isWaiting: false, ...next })
    rerender({ ...initialProps, plan, isWaiting: false, ...next })
    expect(due).toBe(starts)
  }
})
