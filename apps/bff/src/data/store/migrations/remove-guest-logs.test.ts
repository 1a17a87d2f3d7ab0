import { expect, onTestFinished, test } from 'vitest'
import { openDatabase } from '../database.ts'
import { guestUpdateStore } from '../tables/guest-updates.ts'
import { createTestDirectory } from '../testing/data.ts'
import { migrations } from './migrations.ts'

const secret = 'mysql -phunter2'
const obstacle = { key: 'guest-update.count-refresh', params: { words: secret } }
const params = { run: 3, packages: 'nginx', log: secret }
const record = {
  steps: [
    { says: obstacle },
    { says: { key: 'unprivileged.broken', params: { names: 'nginx', context: 'log', error: secret } } },
    { says: { key: 'schedule.omitted', params: { words: `The package lists could not be refreshed: ${secret}` } } },
    { words: 'PVE’s own error' },
  ],
}

test('guests’ logs leave the problems and runs of earlier releases, and all else stays', async () => {
  const directory = createTestDirectory()
  const earlier = Object.entries(migrations)
  const old = await openDatabase(
    directory,
    Object.fromEntries(
      earlier.slice(
        0,
        earlier.findIndex(([name]) => name.endsWith('guest-logs')),
      ),
    ),
  )
  const [cluster, row] = ['c', JSON.stringify({ params })]
  const run = { id: 3, cluster, subject: 'guest/101', active: 0, user: 'root@pam', key: 'k', started_at: 0, plan: '{}' }
  const line = {
    run: 3,
    seq: 1,
    at: 0,
    kind: 'answer',
    user: 'root@pam',
    text: `0 @steward state\n@log\n|${secret}\n@end`,
  }
  const problem = { cluster, finding: 'f', kind: 'guest', subject: '101', rule: 'r', severity: 'warning', at: 0 }
  await old
    .insertInto('guest_updates')
    .values({ cluster, vmid: 101, guest_since: 0, settings: '{}', obstacle: JSON.stringify(obstacle) })
    .execute()
  await old
    .insertInto('runs')
    .values({ ...run, record: JSON.stringify(record) })
    .execute()
  await old.insertInto('run_log').values(line).execute()
  await old.insertInto('findings').values({ cluster, id: 'f', row }).execute()
  await old.insertInto('notification_told').values({ target: 't', cluster, finding: 'f', at: 0, row }).execute()
  await old
    .insertInto('history_problems')
    .values({ ...problem, params: JSON.stringify(params) })
    .execute()
  await old.destroy()

  const database = await openDatabase(directory)
  onTestFinished(() => database.destroy())
  for (const table of ['runs', 'run_log', 'findings', 'notification_told', 'history_problems'] as const) {
    const rows = await database.selectFrom(table).selectAll().execute()
    expect([table, rows.length, JSON.stringify(rows).includes('hunter2')]).toEqual([table, 1, false])
  }
  const stored = await database.selectFrom('runs').select('record').executeTakeFirstOrThrow()
  expect(JSON.parse(stored.record).steps).toEqual([
    { says: { key: obstacle.key, params: {} } },
    { says: { key: 'unprivileged.broken', params: { names: 'nginx' } } },
    { says: { key: 'schedule.omitted', params: { words: 'The package lists could not be refreshed' } } },
    { words: 'PVE’s own error' },
  ])
  const [guest] = await guestUpdateStore(database).guests()
  expect([guest?.obstacle, guest?.output]).toEqual([{ key: obstacle.key, params: {} }, secret])
})
