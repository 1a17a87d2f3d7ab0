import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { openDatabase, sqliteConnectionOf } from '../database.ts'
import { auditLog } from './audit.ts'

const database = await openDatabase(mkdtempSync(join(tmpdir(), 'steward-audit-')))
afterAll(() => database.destroy())
const columns = ['at', 'cluster', 'user', 'address', 'action', 'calls', 'outcome', 'detail']

test.each([
  ...columns.map((column) => `update audit set ${column} = 9 where seq = 2`),
  'delete from audit where seq = 1',
])('the check finds the effect of "%s"', async (statement) => {
  const audit = auditLog(database)
  const entry = { cluster: 'lab', user: 'ann', address: '', action: 'upload', calls: [], detail: '' }
  await database.deleteFrom('audit').execute()
  await Promise.all([1, 2, 3].map((at) => audit.append({ ...entry, at, outcome: 'done' })))
  expect(await audit.check()).toMatchObject({ rows: 3, firstBroken: null })
  sqliteConnectionOf(database).exec(statement)
  expect(await audit.check()).toMatchObject({ firstBroken: 2 })
})

test('the check goes through all pages', async () => {
  const audit = auditLog(database)
  const entry = { cluster: 'lab', user: 'ann', address: '', action: 'upload', calls: [], detail: '' }
  await database.deleteFrom('audit').execute()
  for (let at = 1; at <= 450; at += 1) await audit.append({ ...entry, at, outcome: 'done' })
  expect(await audit.check()).toMatchObject({ rows: 450, firstBroken: null })
  sqliteConnectionOf(database).exec("update audit set user = 'eve' where seq = 401")
  expect(await audit.check()).toMatchObject({ firstBroken: 401 })
})
