import { expect, test } from 'vitest'
import { updateUsageSample } from './usage-samples.ts'

const counters = { netIn: 0, netOut: 0, diskRead: 0, diskWrite: 0 }

test('the start time is the earliest calculated, until the clock is set forward', () => {
  const first = updateUsageSample(undefined, 100, counters, 1008)
  expect(first.startedAt).toBe(908)
  const second = updateUsageSample(first, 110, counters, 1011)
  expect(second.startedAt).toBe(901)
  expect(updateUsageSample(second, 120, counters, 1028).startedAt).toBe(901)
  // Calculated with a clock that was 40 s slow.
  expect(updateUsageSample(second, 120, counters, 1062).startedAt).toBe(942)
})
