import { expect, test } from 'vitest'
import { usageRatio, availableSpaceOf } from './storage-space.ts'

test('blocks that are reserved for root do not count as space', () => {
  expect(usageRatio({ used: 95, max: 100, free: 0 })).toBe(1)
  expect(usageRatio({ used: 20, max: 100, free: 60 })).toBe(0.25)
})

test('until the free space is known, usage is calculated from the total size', () => {
  expect(usageRatio({ used: 20, max: 100, free: null })).toBe(0.2)
  expect(usageRatio({ used: null, max: 100, free: null })).toBeNull()
  expect(usageRatio({ used: 0, max: 0, free: 0 })).toBeNull()
})

test('the free space is PVE’s value, or the difference until that is known', () => {
  expect(availableSpaceOf({ used: 28, max: 270, free: 80 })).toBe(80)
  expect(availableSpaceOf({ used: 28, max: 270, free: null })).toBe(242)
  expect(availableSpaceOf({ used: null, max: 270, free: null })).toBeNull()
})
