import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { openDatabase } from '../database.ts'
import { versionStore } from './versions.ts'

const directory = mkdtempSync(join(tmpdir(), 'steward-versions-'))
const database = await openDatabase(directory)
const store = versionStore(database)
afterAll(async () => {
  await database.destroy()
  rmSync(directory, { recursive: true, force: true })
})

test('the time of the last reading is saved for the named objects of one cluster and kind', async () => {
  const objects = [
    { cluster: 'home', kind: 'guest', subject: '101' },
    { cluster: 'home', kind: 'guest', subject: '102' },
    { cluster: 'home', kind: 'guest', subject: '103' },
    { cluster: 'home', kind: 'job', subject: '101' },
    { cluster: 'firm', kind: 'guest', subject: '101' },
  ] as const
  await store.beginAll(objects.map((object) => ({ object, settings: { memory: '512' }, at: 10 })))
  await store.noteRead(
    'home',
    'guest',
    new Map([
      ['101', 50],
      ['102', 60],
      ['999', 70],
    ]),
  )
  const found = await Promise.all(objects.map((object) => store.find(object)))
  expect(found.map((version) => version?.readAt)).toEqual([50, 60, 10, 10, 10])
  expect(found[0]).toMatchObject({ since: 10, settings: { memory: '512' } })
})
