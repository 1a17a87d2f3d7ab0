import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { openDatabase, type Database } from '../database.ts'
import { loadSecretCipher } from '../secret-cipher.ts'
import { createBackupDownloads } from './backup-downloads.ts'
import { restoreBackup } from './restore.ts'

let from: string
let to: string
let database: Database
let backup: string
beforeAll(async () => {
  from = mkdtempSync(join(tmpdir(), 'steward-from-'))
  to = mkdtempSync(join(tmpdir(), 'steward-to-'))
  database = await openDatabase(from)
  loadSecretCipher(from, null)
  await database.insertInto('settings').values({ key: 'mark', value: 'kept over all' }).execute()
  const backups = createBackupDownloads({ dataDir: from, keyFile: null }, database)
  const { id, bytes } = await backups.make({ password: 'correct horse', isComplete: true })
  const file = backups.find(id) ?? ''
  expect(bytes).toBeGreaterThan(1000)
  backup = join(to, 'a.backup')
  cpSync(file, backup)
})
afterAll(async () => {
  await database.destroy()
  for (const directory of [from, to]) rmSync(directory, { recursive: true, force: true })
})

const restore = (password: string) =>
  restoreBackup({ dataDir: to, keyFile: null }, { file: backup, passwords: async () => [password] })

test('a backup is unreadable, and opens only with its password', async () => {
  const bytes = readFileSync(backup)
  expect(bytes.includes('kept over all')).toBe(false)
  expect(bytes.includes(readFileSync(join(from, 'steward.key'), 'utf8').trim())).toBe(false)
  await expect(restore('wrong horse')).rejects.toThrow('The password is wrong')
  expect(existsSync(join(to, 'steward.db'))).toBe(false)
})

test('a backup moves settings and key to another machine', async () => {
  await restore('correct horse')
  expect(readFileSync(join(to, 'steward.key'), 'utf8')).toBe(readFileSync(join(from, 'steward.key'), 'utf8'))
  const restored = await openDatabase(to)
  const row = await restored.selectFrom('settings').select('value').where('key', '=', 'mark').executeTakeFirst()
  await restored.destroy()
  expect(row).toEqual({ value: 'kept over all' })
})
