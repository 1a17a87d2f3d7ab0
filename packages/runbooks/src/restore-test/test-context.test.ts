import { expect, test } from 'vitest'
import { blamesBackup } from './outcome.ts'
import { storageProblem, wasInterrupted } from './test-context.ts'

const problemAt = (filled: number) =>
  storageProblem(
    { original: { node: 'pve' }, plan: { storage: 'small' } },
    { safety: { usage: async () => new Map([['small', { free: 0, filled }]]) } },
  )

test('a storage that has filled up stops the test without blaming the backup', async () => {
  const problem = (await problemAt(0.95)) ?? expect.fail('no problem')
  expect(problem).toEqual({ key: 'restore-test.storage-full', params: { storage: 'small' } })
  expect(blamesBackup(problem)).toBe(false)
})

test('a storage that is as full as a plan allows is no problem', async () => {
  expect(await problemAt(0.9)).toBeNull()
})

const task = (type: string, id: string, startedAt: number) => ({ upid: '', user: '', type, id, startedAt })

test.each([
  ['a restart of the node', task('startall', '', 20), true],
  ['a backup of all guests', task('vzdump', '', 20), true],
  ['a shutdown by a user', task('vzshutdown', '999000001', 20), true],
  ['the test’s own console', task('vncproxy', '999000001', 20), false],
  ['the stop of an earlier copy', task('vzstop', '999000001', 5), false],
  ['a backup of another guest', task('vzdump', '101', 20), false],
])('whether %s explains a stopped copy', (_, other, expected) => {
  expect(wasInterrupted(999_000_001, [task('vzstart', '999000001', 10), other])).toBe(expected)
})

test('a node that has booted since the start explains a stopped copy before it starts any guest', () => {
  const tasks = [task('vzstart', '999000001', 10)]
  expect([5, 20].map((bootedAt) => wasInterrupted(999_000_001, tasks, bootedAt))).toEqual([false, true])
})
