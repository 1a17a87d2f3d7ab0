import { expect, onTestFinished, test } from 'vitest'
import { openDatabase } from '../database.ts'
import { createTestDirectory } from '../testing/data.ts'
import { runStore } from './runs.ts'

test('of the scheduled runs that ended long ago, only a failed removal of a permission is listed', async () => {
  const database = await openDatabase(createTestDirectory())
  onTestFinished(() => database.destroy())
  for (const key of ['permission-remove failed', 'permission-remove succeeded', 'guest-snapshot failed']) {
    const [runbook, state] = key.split(' ')
    const record = JSON.stringify({ key, runbook, state, facts: null, steps: [], user: '', planned: { from: 1 } })
    const row = { cluster: 'c', subject: '', active: 0, user: '', started_at: 1, plan: '{"subject":{}}' }
    await database
      .insertInto('runs')
      .values({ ...row, key, record })
      .execute()
  }
  expect((await runStore(database).fromSchedules(100, ['permission-remove'])).map(({ record }) => record.key)).toEqual([
    'permission-remove failed',
  ])
})
