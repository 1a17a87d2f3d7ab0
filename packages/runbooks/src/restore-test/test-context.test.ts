import { expect, test } from 'vitest'
import { blamesBackup } from './outcome.ts'
import { storageProblem } from './test-context.ts'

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
