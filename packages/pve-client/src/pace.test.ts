import { expect, test } from 'vitest'
import { createPace } from './pace.ts'

test('a slow endpoint is waited for longer, until it has not been slow for two minutes', () => {
  const pace = createPace()
  pace.note(300, 0)
  expect(pace.patienceMs(0)).toBe(0)
  pace.note(5_000, 0)
  pace.note(3_000, 60_000)
  pace.note(300, 170_000)
  expect(pace.patienceMs(170_000)).toBe(15_000)
  expect([pace.isSlow(180_000), pace.patienceMs(180_000)]).toEqual([false, 0])
})

test('patience ends with that of PVE’s proxy, and a node that was frozen is not slow', () => {
  const [busy, thawed] = [createPace(), createPace()]
  busy.note(20_000, 0)
  thawed.note(50_000, 0)
  expect([busy.patienceMs(0), thawed.patienceMs(0)]).toEqual([30_000, 0])
})
