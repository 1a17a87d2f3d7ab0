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

test.each(['skipped', 'unchecked'])('a later test that is %s does not hide a failure', (result) => {
  const tests = [
    { backupAt: 300, result },
    { backupAt: 200, result: 'failed' },
  ]
  expect(decidingTest(tests as never)?.result).toBe('failed')
})

test('the latest test counts if it has failed, although a newer archive passed before', () => {
  const tests = [
    { backupAt: 100, result: 'failed' },
    { backupAt: 200, result: 'proven' },
  ]
  expect(decidingTest(tests as never)?.result).toBe('failed')
})
