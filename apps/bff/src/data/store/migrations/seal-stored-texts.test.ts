import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { openDatabase, sqliteConnectionOf } from '../database.ts'
import { toSealedJson, loadTextKey, parseSealedJson } from '../sealed-json.ts'
import { loadSecretCipher } from '../secret-cipher.ts'
import { createTestDirectory } from '../testing/data.ts'
import { migrations } from './migrations.ts'
import { sealStoredTexts } from './seal-stored-texts.ts'

test('the secrets in a run of an earlier release are encrypted, and read back whole', async () => {
  const directory = createTestDirectory()
  const old = await openDatabase(directory, Object.fromEntries(Object.entries(migrations).slice(0, 30)))
  const record = {
    runbook: 'guest-edit',
    input: { yaml: 'password: hunter2' },
    facts: { before: { env: 'A=hunter2' } },
  }
  const row = { cluster: 'c', subject: '', active: 0, user: '', key: '', started_at: 0, plan: '{}' }
  await old
    .insertInto('runs')
    .values({ ...row, record: JSON.stringify(record) })
    .execute()
  await old.destroy()

  const database = await openDatabase(directory)
  onTestFinished(() => database.destroy())
  const seal = loadSecretCipher(directory, null)
  loadTextKey(database, seal)
  sealStoredTexts(database)
  expect(readFileSync(join(directory, 'steward.db')).includes('hunter2')).toBe(false)
  loadTextKey(database, seal)
  const query = "select record from runs where record ->> 'runbook' = 'guest-edit'"
  expect(parseSealedJson(database, String(sqliteConnectionOf(database).prepare(query).pluck().get()))).toEqual(record)
  expect(() => toSealedJson(database, JSON.parse(toSealedJson(database, record)))).toThrow('$sealed')
})
