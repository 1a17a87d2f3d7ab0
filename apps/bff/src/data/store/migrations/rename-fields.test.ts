import { expect, onTestFinished, test } from 'vitest'
import { openDatabase, sqliteConnectionOf } from '../database.ts'
import { createTestDirectory } from '../testing/data.ts'
import { migrations } from './migrations.ts'

const password = { $sealed: 'abc', masked: '***' }
const inputs: [runbook: string, stored: object, converted: object][] = [
  [
    'backup-job-create',
    { which: 'some', guests: [101], recent: 7, weekly: 4, monthly: 0 },
    { which: 'some', vmids: [101], 'keep-daily': 7, 'keep-weekly': 4, 'keep-monthly': 0 },
  ],
  ['backup-job-create', { which: 'all', guests: [101] }, { which: 'all' }],
  ['backup-job-edit', { guests: [101], keep: null }, { vmids: [101], retention: 'storage' }],
  ['backup-job-edit', { keep: {} }, { retention: 'own' }],
  ['backup-job-edit', { keep: { 'keep-last': 3 } }, { retention: 'own', 'keep-last': 3 }],
  ['backup-prune', { guests: [101], last: 2, yearly: 0 }, { vmids: [101], 'keep-last': 2, 'keep-yearly': 0 }],
  ['cluster-update', { guests: 'shutdown', nodes: ['a'] }, { runningGuests: 'shutdown', nodes: ['a'] }],
  ['node-update', { guests: 'shutdown' }, { runningGuests: 'shutdown' }],
  ['nodes-and-guests-update', { guests: 'migrate', vmids: [101] }, { runningGuests: 'migrate', vmids: [101] }],
  ['node-refill', { guests: [101] }, { vmids: [101] }],
  ['guest-clone', { full: { storage: null }, password }, { copy: 'full', storage: null, password }],
  ['guest-snapshot-rotate', { keepCount: null, keepDays: 3 }, { 'keep-last': null, keepDays: 3 }],
  ['storage-edit', { keepDaily: null, keepLast: 1 }, { 'keep-daily': null, 'keep-last': 1 }],
  ['guests-wanted', { guests: { 101: {} } }, { guests: { 101: {} } }],
]

test('inputs get the current names, as runs, child runs, readings, offers and drafts', async () => {
  const directory = createTestDirectory()
  const earlier = Object.fromEntries(Object.entries(migrations).filter(([name]) => name < '0037'))
  const old = sqliteConnectionOf(await openDatabase(directory, earlier))
  const textsOf = (runbook: string, input: object) => ({
    record: JSON.stringify({
      runbook: 'many',
      input: { runs: [{ runbook, input }] },
      facts: runbook === 'guest-clone' && { creation: { input } },
    }),
    plan: JSON.stringify({ checks: [{ waysOut: [{ runbook, input }] }] }),
    typed: JSON.stringify(input),
  })
  for (const [index, [runbook, stored]] of inputs.entries()) {
    const { record, plan, typed } = textsOf(runbook, stored)
    const id = String(index)
    old.prepare("insert into runs values (null, 'c', '', 0, '', ?, null, 0, ?, ?)").run(id, record, plan)
    old.prepare("insert into drafts values ('c', '', ?, ?, null, 1, 0, ?)").run(id, runbook, typed)
  }
  old.close()

  const current = Object.fromEntries(Object.entries(migrations).filter(([name]) => name < '0038'))
  const database = await openDatabase(directory, current)
  onTestFinished(() => database.destroy())
  const query = 'select record, plan, typed from runs join drafts on drafts.id = runs.key order by runs.id'
  expect(sqliteConnectionOf(database).prepare(query).all()).toEqual(
    inputs.map(([runbook, , converted]) => textsOf(runbook, converted)),
  )
})
