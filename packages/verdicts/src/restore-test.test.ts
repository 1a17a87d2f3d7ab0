import { expect, test } from 'vitest'
import { decidingTest } from './restore-test.ts'

test.each([
  ['an older archive', 100, 'failed'],
  ['the same archive', 200, 'proven'],
  ['a newer archive', 300, 'proven'],
])('after a failure, a passed test of %s (%i) leaves the guest %s', (_, backupAt, result) => {
  const tests = [
    { backupAt, result: 'proven' },
    { backupAt: 200, result: 'failed' },
  ]
  expect(decidingTest(tests as never)?.result).toBe(result)
})
