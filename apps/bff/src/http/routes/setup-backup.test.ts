import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { backupPasswordHeader, routes } from '@steward/contracts'
import SQLite from 'better-sqlite3'
import { expect, onTestFinished, test } from 'vitest'
import { writeBackup } from '../../data/store/backup/write-backup.ts'
import { databasePath } from '../../data/store/files.ts'
import { createTestData, createTestDirectory } from '../../data/store/testing/data.ts'
import { serve } from '../../serve.ts'
import { pollInRealTime } from '../../testing/time.ts'

const password = '密码 100% sure'

async function backupAfter(change: string): Promise<Buffer> {
  const place = await createTestData({ dataDir: createTestDirectory(), keyFile: null }, 'a@pve!b=c')
  new SQLite(databasePath(place)).exec(change).close()
  const file = join(place.dataDir, 'steward.backup')
  await writeBackup(place, { file, password, isComplete: true })
  return readFileSync(file)
}

test('a new Steward begins from a backup, but only with the set-up code and a whole file', async () => {
  const endpoints = JSON.stringify([{ node: 'pve', host: '127.0.0.1', port: 8006, fingerprint: null, from: 'system' }])
  // With user sign-ins, nothing is polled.
  const backup = await backupAfter(`update connections set reading = 'sign-in', endpoints = '${endpoints}'`)
  const served = await serve({ STEWARD_DATA_DIR: createTestDirectory(), STEWARD_PORT: '0', STEWARD_LOG_LEVEL: 'error' })
  onTestFinished(() => served.steward.close())
  let cookie = ''
  const send = ({ method, path }: (typeof routes)[keyof typeof routes], payload: object, more = {}) =>
    served.steward.app.inject({ method, url: path, payload, headers: { 'x-steward': 'used', cookie, ...more } })
  const upload = async (file: Buffer, typed = password) =>
    (
      await send(routes.setUpFromBackup, file, {
        'content-type': 'application/octet-stream',
        [backupPasswordHeader]: encodeURIComponent(typed),
      })
    ).json()

  expect((await upload(backup)).code).toMatch(/^(setup-required|signed-out)$/)
  cookie = String((await send(routes.unlockSetup, { code: served.steward.door.code() })).headers['set-cookie'])
  const refusals = [
    await upload(backup, 'mistyped'),
    await upload(backup.subarray(0, -100)),
    await upload(Buffer.from('a photo')),
    await upload(await backupAfter("insert into kysely_migration values ('9999-future', '2099')")),
    await upload(await backupAfter('delete from connections')),
  ]
  expect(refusals.map(({ reason }) => reason.key)).toEqual([
    'backup-password',
    'backup-damaged',
    'backup-foreign',
    'backup-newer',
    'backup-empty',
  ])

  const { code } = await upload(backup)
  const restored = await pollInRealTime(() => served.steward.registry.find('home'), 'the restart')
  expect(restored.record.token).toBe('a@pve!b=c')
  expect((await upload(backup)).code).toBe('signed-out')
  expect((await send(routes.useTerminalCode, { code })).statusCode).toBe(200)
  expect((await send(routes.useTerminalCode, { code })).statusCode).toBe(401)
})
