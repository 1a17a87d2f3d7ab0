import { expect, test } from 'vitest'
import { say } from '../say.ts'
import { createCheckQueue } from './check-queue.ts'

const busy = say('guest-update.waits-for-lock')
const silent = say('guest-update.no-answer')

test.each([
  ['is checked once it is free', 100, null, 120],
  ['is given up after an hour', Infinity, busy, 3600],
])('a busy guest holds up no other, and %s', async (_, freeAt, result, endsAt) => {
  let now = 0
  const pve = { now: () => now } as never
  const others: number[][] = []
  const stepOf = createCheckQueue([1, 2, 3], async (vmid) => {
    if (vmid === 1) return now < freeAt ? busy : null
    others.push([vmid, now])
    return vmid === 2 ? silent : null
  })
  const results = []
  for (const step of [1, 2, 3].map(stepOf)) {
    while ((await step.verify(pve, null)) && !(await step.abortReason?.(pve))) now += 10
    results.push(await step.abortReason?.(pve))
  }
  expect(results).toEqual([result, silent, null])
  expect(others).toEqual([
    [2, 10],
    [3, 20],
  ])
  expect(now).toBe(endsAt)
})
