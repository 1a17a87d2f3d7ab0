import { expect, onTestFinished, test } from 'vitest'
import { openDatabase } from '../database.ts'
import { findingStore } from '../tables/findings.ts'
import { createTestDirectory } from '../testing/data.ts'
import { migrations } from './migrations.ts'

const mark = { reason: 'it is meant so' }
const row = (subject: string, onPurpose: object | null, state = 'open') =>
  ({ id: `backup-failed:${subject}`, rule: 'backup-failed', subject: {}, state, onPurpose, snooze: null }) as never

test('an ignored or notified backup failure keeps that under its guest’s ID', async () => {
  const directory = createTestDirectory()
  const old = await openDatabase(directory, Object.fromEntries(Object.entries(migrations).slice(0, 28)))
  const rows = [
    row('node/birch/110/vzdump', mark),
    row('node/birch/111/vzdump', mark, 'resolved'),
    row('guest/111', null),
    row('node/birch/job/vzdump', null),
  ]
  await findingStore(old).save('c', rows, [])
  const told = { target: 't', cluster: 'c', finding: 'backup-failed:node/birch/110/vzdump', at: 0, row: '{}' }
  await old.insertInto('notification_told').values(told).execute()
  await old.destroy()

  const database = await openDatabase(directory)
  onTestFinished(() => database.destroy())
  expect((await findingStore(database).list('c')).toSorted((a, b) => a.id.localeCompare(b.id))).toMatchObject([
    { id: 'backup-failed:guest/110', subject: { kind: 'guest', id: '110' }, onPurpose: mark },
    { id: 'backup-failed:guest/111', state: 'open', onPurpose: mark, snooze: null },
    { id: 'backup-failed:node/birch/job/vzdump' },
  ])
  expect(await database.selectFrom('notification_told').select('finding').execute()).toEqual([
    { finding: 'backup-failed:guest/110' },
  ])
})
