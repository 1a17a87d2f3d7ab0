import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { expect, onTestFinished, test } from 'vitest'
import { listEncryptedValues } from '../encrypted-values.ts'
import { databasePath } from '../files.ts'
import { loadSecretCipher } from '../secret-cipher.ts'
import { createTestData, createTestDirectory, unpackBackup } from '../testing/data.ts'
import { writeBackup } from './write-backup.ts'

const password = 'correct horse'

test.each([
  [true, 'NORMAL', ['token', 'ssh', 'target', 'backup', 'run', 'text']],
  [false, 'NORMAL', ['token']],
  [false, 'EXCLUSIVE', ['token']],
])('with isComplete %s and locking mode %s, a backup’s bytes hold only %j', async (isComplete, mode, expected) => {
  const place = await createTestData({ dataDir: createTestDirectory(), keyFile: null }, 'token')
  const seal = loadSecretCipher(place.dataDir, null)
  const live = new SQLite(databasePath(place))
  onTestFinished(() => void live.close())
  live.pragma(`locking_mode = ${mode}`)
  const insert = (values: string, purpose: string) =>
    live.prepare(`insert into ${values}`).run(seal.seal('secret', purpose))
  insert("channel_keys values (1, 'public', ?)", 'channel/key')
  insert("settings values ('backup-password', ?)", 'backup-password')
  insert('text_keys values (1, ?)', 'text-key')
  insert("run_secrets values ('a', 'home', 'root@pam', 0, ?)", 'run-secret/a')
  insert("notification_targets (id, created_at, choices, secrets) values ('t', 0, '{}', ?)", 'notification-target/t')
  for (const run of [1, 2])
    insert(`kept_sign_ins values (${run}, 'home', 'root@pam', 0, 0, ?)`, `kept-sign-in/${run}/home/root@pam`)
  const stored = listEncryptedValues(live)
  // Without `secure_delete`, this ticket stays in its page.
  live.exec('delete from kept_sign_ins where run = 2')

  const file = join(createTestDirectory(), 'backup')
  await writeBackup(place, { file, password, isComplete, live })
  const bytes = readFileSync(await unpackBackup(file, password))
  expect(stored.filter(({ sealed }) => bytes.includes(sealed)).map(({ kind }) => kind)).toEqual(expected)
  expect(listEncryptedValues(live)).toHaveLength(stored.length - 1)
})
