import { expect, test } from 'vitest'
import { validateScheduleTimes } from './check-times.ts'

const hour = 3600
const check = (from: number, until: number) =>
  validateScheduleTimes({ from: from * hour, until: until * hour }, 16 * hour)

test('a schedule that cannot be used is refused with its own reason', () => {
  expect(check(2, 5).problem).toBe('laterPassed')
  expect(check(26, 5).problem).toBe('laterWrong')
  expect(check(16 + 169, 16 + 170).problem).toBe('laterTooFar')
  expect(check(26, 51).problem).toBe('laterTooLong')
  expect(validateScheduleTimes({ from: null, until: hour }, 0).problem).toBe('laterEmpty')
})

test('a schedule at the limits is accepted', () => {
  expect(check(16 + 168, 16 + 192)).toEqual({ planned: { from: 184 * hour, until: 208 * hour } })
  expect(check(15, 17)).toEqual({ planned: { from: 15 * hour, until: 17 * hour } })
})
