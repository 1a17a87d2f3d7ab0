import { expect, test } from 'vitest'
import { Scheduler } from './scheduler.ts'

test.each([
  [false, [10, 20, 30, 40, 50, 60]],
  [true, [10, 50, 60]],
])('a poll that is idle: %s runs at %j, and keeps its rhythm', async (isIdle, expected) => {
  const scheduler = new Scheduler(1, 0)
  const rounds: number[] = []
  scheduler.poll(
    10,
    () => rounds.push(scheduler.seconds()),
    () => isIdle,
  )
  await scheduler.advance(55)
  await scheduler.advance(5)
  expect(rounds).toEqual(expected)
})

test('on a held clock, a delay ends after its own time at any speed', async () => {
  const scheduler = new Scheduler(20, 0)
  const endedAt = scheduler.delay(300).then(() => scheduler.now())
  await scheduler.advance(1)
  expect(await endedAt).toBe(300)
})
