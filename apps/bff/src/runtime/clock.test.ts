import { expect, test } from 'vitest'
import { alignedSleepMs, idleIntervalMs } from './clock.ts'

test('longer sleeps end together, and what is done each second stays in step', () => {
  expect([alignedSleepMs(400, 10_000), alignedSleepMs(400, 10_120), alignedSleepMs(400, 10_240)]).toEqual([
    500, 380, 760,
  ])
  // The work took three milliseconds.
  expect(alignedSleepMs(1000, 10_003)).toBe(997)
  expect(alignedSleepMs(1000, 10_100)).toBe(1400)
  for (let at = 0; at < 1000; at += 7) {
    expect((at + alignedSleepMs(1000, at)) % 500).toBe(0)
    expect(alignedSleepMs(1000, at)).toBeGreaterThanOrEqual(950)
    expect(alignedSleepMs(1000, at)).toBeLessThan(1500)
  }
})

test('a quiet process wakes up at common moments, and other waits are not longer', () => {
  expect([alignedSleepMs(idleIntervalMs, 14_003), alignedSleepMs(idleIntervalMs, 15_000)]).toEqual([6997, 6000])
  expect(alignedSleepMs(5000, 8100)).toBe(5400)
})

test('short sleeps are exact', () => {
  expect(alignedSleepMs(50, 10_123)).toBe(50)
})
