import { expect, onTestFinished, test, vi } from 'vitest'
import { alignedSleepMs, idleIntervalMs, localTime, zonedTime } from './clock.ts'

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

test('a zone may have any name that Intl accepts, and no other', () => {
  expect(['JST', 'US/Pacific-New', 'europe/berlin', 'SystemV/EST5'].map((zone) => zonedTime(0, zone).hour)).toEqual([
    9, 16, 1, 19,
  ])
  expect(() => zonedTime(0, '2020-01-01T00:00+05:00')).toThrow(RangeError)
})

test.each([
  ['', 0],
  ['Asia/Tokyo', 9],
])('with TZ=%j, the local time is known', (zone, hour) => {
  vi.stubEnv('TZ', zone)
  onTestFinished(() => void vi.unstubAllEnvs())
  expect(localTime(0).hour).toBe(hour)
})
