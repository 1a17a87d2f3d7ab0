import { expect, test } from 'vitest'
import type { RoundContext } from '../scheduler/round.ts'
import { readNodeTime } from './node-time.ts'

/** Each call takes `waitSec`; the node then names its time, `ahead` of Steward's at the beginning of the call. */
function clocks(answers: { waitSec: number; ahead: number }[]) {
  let now = 1000
  let calls = 0
  const call = async () => {
    const { waitSec = 0, ahead = 0 } = answers[calls++] ?? {}
    const time = now + ahead
    now += waitSec
    return { data: { time, localtime: time, timezone: 'UTC' } }
  }
  // The stub has only the context members that are used.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  const context = { api: { call }, nowSec: () => now } as unknown as RoundContext
  return { context, calls: () => calls }
}

test('a late response does not count as a clock difference', async () => {
  for (const ahead of [0, 70, 140]) {
    const { context, calls } = clocks([{ waitSec: 140, ahead }])
    const { time, askedAt } = await readNodeTime('ash', context)
    expect(time - askedAt).toBe(0)
    expect(calls()).toBe(1)
  }
})

test('a clock that is off is asked twice, and only the second response counts', async () => {
  const off = clocks([
    { waitSec: 0, ahead: 90 },
    { waitSec: 0, ahead: 90 },
  ])
  const { time, askedAt } = await readNodeTime('ash', off.context)
  expect(time - askedAt).toBe(90)
  const set = clocks([
    { waitSec: 0, ahead: 90 },
    { waitSec: 0, ahead: 0 },
  ])
  const after = await readNodeTime('ash', set.context)
  expect(after.time - after.askedAt).toBe(0)
})
