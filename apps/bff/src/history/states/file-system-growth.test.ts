import { expect, test } from 'vitest'
import { growthIn } from './file-system-growth.ts'

test.each([
  [[null, 10, 90, 30, null], null, 20],
  [[10, 30], 50, 40],
  [[null, 30], null, 0],
])('the readings %j and the current usage %j are a growth of %i', (values, usedNow, bytes) => {
  expect(growthIn([{ name: '/', values }], usedNow)).toEqual([{ mount: '/', bytes }])
})
