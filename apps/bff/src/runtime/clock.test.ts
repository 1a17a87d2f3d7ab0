import { expect, test } from 'vitest'
import { alignedMs, quietMs } from './clock.ts'

test('longer sleeps end together, and what is done each second stays in step', () => {
  expect([alignedMs(400, 10_000), alignedMs(400, 10_120), alignedMs(400, 10_240)]).toEqual([500, 380, 760])
  // The work took three milliseconds.
  expect(alignedMs(1000, 10_003)).toBe(997)
  expect(alignedMs(1000, 10_100)).toBe(1400)
  for (let at = 0; at < 1000; at += 7) {
    expect((at + alignedMs(1000, at)) % 500).toBe(0)
    expect(alignedMs(1000, at)).toBeGreaterThanOrEqual(950)
    expect(alignedMs(1000, at)).toBeLessThan(1500)
  }
})

test('a quiet process wakes up at common moments, and other waits are not longer', () => {
  expect([alignedMs(quietMs, 14_003), alignedMs(quietMs, 15_000)]).toEqual([6997, 6000])
  expect(alignedMs(5000, 8100)).toBe(5400)
})

test('short sleeps are exact', () => {
  expect(alignedMs(50, 10_123)).toBe(50)
})
