import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { RestoreTestResult } from '@steward/contracts'
import { openDatabase } from '../../data/store/database.ts'
import { damagedBackupsIn, restoreTestStore } from '../../data/store/tables/restore-tests.ts'

test('damage outlasts tests of other archives, and ends when the same archive is restored', async () => {
  const database = await openDatabase(mkdtempSync(join(tmpdir(), 'steward-damage-')))
  onTestFinished(() => database.destroy())
  const store = restoreTestStore(database)
  const row = { vmid: 101, at: 1, run: null, backupAt: 1, durationSec: 1, mark: null }
  const add = (volume: string, result: RestoreTestResult, key: string) =>
    store.add('home', { ...row, volume, result, says: { key: `restore-test.${key}`, params: {} } })
  const damaged = async () => [...damagedBackupsIn(await store.list('home')).keys()]

  await add('broken', 'failed', 'damaged')
  for (let night = 0; night < 7; night += 1) await add(`night-${night}`, 'proven', 'result-agent')
  await add('broken', 'unchecked', 'not-restored')
  await add('intact', 'failed', 'does-not-boot')
  expect(await damaged()).toEqual(['broken'])

  await add('broken', 'proven', 'result-agent')
  expect(await damaged()).toEqual([])

  // On a Backup Server, only named damage counts, and other failures do not clear it.
  const onServer = 'pbs:backup/ct/101/2026-12-25T02:00:00Z'
  await add(onServer, 'failed', 'unexplained')
  expect(await damaged()).toEqual([])
  await add(onServer, 'failed', 'no-key')
  expect(await damaged()).toEqual([])
  await add(onServer, 'failed', 'damaged')
  await add(onServer, 'failed', 'unexplained')
  expect(await damaged()).toEqual([onServer])
})
