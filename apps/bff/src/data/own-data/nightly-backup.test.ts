import { mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readConfig } from '../../config.ts'
import { hourMs, systemClock } from '../../runtime/clock.ts'
import { createLog } from '../../runtime/log.ts'
import { restoreBackup } from '../store/backup/restore.ts'
import { sqliteConnectionOf, openDatabase } from '../store/database.ts'
import { loadSecretCipher } from '../store/secret-cipher.ts'
import { kindsInBackup, createTestData, createTestDirectory, tokenAfterStart } from '../store/testing/data.ts'
import { isBackupDue } from './backup-schedule.ts'
import { createNightlyBackups } from './nightly-backup.ts'
import { restoreSteps } from './restore-steps.ts'

const password = 'correct horse'
const localTime = (day: number, hour: number) => new Date(2027, 0, day, hour).getTime()

async function setUp() {
  const share = join(createTestDirectory(), 'share')
  mkdirSync(share)
  const config = readConfig({ STEWARD_DATA_DIR: createTestDirectory(), STEWARD_BACKUP_DIR: join(share, 'steward') })
  await createTestData(config, 'token')
  const database = await openDatabase(config.dataDir)
  onTestFinished(() => database.destroy())
  let elapsedMs = 0
  const clock = { ...systemClock, now: () => localTime(10, 12) + elapsedMs, monotonic: () => elapsedMs }
  const start = () =>
    createNightlyBackups({
      clock,
      config,
      database,
      log: createLog('silent'),
      seal: loadSecretCipher(config.dataDir, null),
    })
  const pass = (hours: number) => void (elapsedMs += hours * hourMs)
  const files = () => readdirSync(config.backupDir).filter((name) => !name.startsWith('.'))
  return { share, folder: config.backupDir, start, pass, files, database, seal: loadSecretCipher(config.dataDir, null) }
}

test('keeps the last seven copies, and deletes no file that it did not write', async () => {
  const { folder: directory, start, pass, files } = await setUp()
  const nightly = await start()
  await nightly.setPassword({ password, isComplete: true })
  const others = ['steward-2020-01-01-0300.backup', 'steward-2027-01-10-1200.backup']
  expect(files()).toEqual(others.slice(1))
  for (const name of others) writeFileSync(join(directory, name), 'not by Steward')
  for (let night = 0; night < 8; night += 1) {
    pass(24)
    await nightly.runIfDue()
    await nightly.runIfDue()
  }
  const kept = [12, 13, 14, 15, 16, 17, 18].map((day) => `steward-2027-01-${day}-1200.backup`)
  expect(files()).toEqual([...others, ...kept])
  expect((await nightly.read()).copies.map(({ name }) => name)).toEqual(kept.toReversed())
  const elsewhere = { dataDir: createTestDirectory(), keyFile: null }
  await restoreBackup(elsewhere, { file: join(directory, kept[6] ?? ''), passwords: async () => [password] })
  expect(await tokenAfterStart(elsewhere)).toBe('token')
})

test('a restart repeats no backup, and catches up on a missed one', async () => {
  const { start, pass, files } = await setUp()
  await (await start()).setPassword({ password, isComplete: true })
  await (await start()).runIfDue()
  expect(files()).toHaveLength(1)
  pass(72)
  await (await start()).runIfDue()
  expect(files()).toHaveLength(2)
})

test('a share that is not mounted is reported, also after a restart, and tried again an hour later', async () => {
  const { share, folder: directory, start, pass, files } = await setUp()
  const nightly = await start()
  await nightly.setPassword({ password, isComplete: true })
  const first = readFileSync(join(directory, files()[0] ?? ''))
  renameSync(share, `${share}-away`)
  pass(24)
  await nightly.runIfDue()
  expect(nightly.failure()).toMatchObject({ problem: 'no-folder', message: expect.stringContaining(directory) })
  expect((await start()).failure()).toEqual(nightly.failure())
  renameSync(`${share}-away`, share)
  await nightly.runIfDue()
  expect(files()).toHaveLength(1)
  pass(1)
  await nightly.runIfDue()
  expect(nightly.failure()).toBeNull()
  expect(files()).toHaveLength(2)
  expect(readFileSync(join(directory, files()[0] ?? ''))).toEqual(first)
})

test('a backup that does not end within an hour counts as failed', async () => {
  const { start, pass } = await setUp()
  const nightly = await start()
  const writing = nightly.setPassword({ password, isComplete: true })
  pass(1)
  expect(nightly.failure()?.message).toContain('does not respond')
  await writing
  expect(nightly.failure()).toBeNull()
})

test.each([
  ['stays right', 0, [24, 48, 72]],
  ['jumps ten days ahead', 240, [24, 48, 72]],
  ['jumps ten days back', -240, [24, 48, 72]],
  ['goes back by two hours', -2, [24, 26, 50]],
  ['jumps six hours ahead', 6, [18, 42, 66]],
  ['jumps thirteen hours ahead', 13, [24, 35, 59]],
])('no more than a day passes between backups when the wall clock %s', (_how, jumpHours, expected) => {
  let last = { atMs: localTime(10, 3), hour: 0 }
  const hours: number[] = []
  for (let hour = 1; hour <= 72; hour += 1) {
    const nowMs = localTime(10, 3) + (hour + jumpHours) * hourMs
    if (!isBackupDue({ atMs: last.atMs, elapsedMs: (hour - last.hour) * hourMs }, nowMs)) continue
    last = { atMs: nowMs, hour }
    hours.push(hour)
  }
  expect(hours).toEqual(expected)
})

test('after a restart, a copy from the far future does not stop the backups', () => {
  expect(isBackupDue({ atMs: localTime(20, 3), elapsedMs: null }, localTime(10, 12))).toBe(true)
  expect(isBackupDue({ atMs: localTime(10, 3), elapsedMs: null }, localTime(10, 2))).toBe(false)
})

test('the commands for a restore name the file and the container', () => {
  const context = { kind: 'lxc' as const, command: 'steward restore', container: 120 }
  const [downloaded] = restoreSteps(context, { name: 'a.backup', directory: null })
  expect(downloaded?.commands).toEqual([
    'pct push 120 a.backup /root/a.backup',
    'pct exec 120 -- systemctl stop steward',
    'pct exec 120 -- steward restore /root/a.backup',
    'pct exec 120 -- systemctl start steward',
  ])
  const [nightly] = restoreSteps({ ...context, kind: 'container' }, { name: 'a.backup', directory: '/my data' })
  expect(nightly?.commands).toContain("docker compose run --rm steward steward restore '/my data/a.backup'")
})

test('a password from an earlier release keeps working, and does not count as root’s', async () => {
  const { start, pass, files, database, folder, seal } = await setUp()
  await (await start()).setPassword({ password, isComplete: true })
  expect((await start()).isIncomplete()).toBe(false)
  const sqlite = sqliteConnectionOf(database)
  sqlite.exec("update settings set value = json_remove(value, '$.isComplete') where key = 'nightly-backup'")
  sqlite.prepare("insert into channel_keys values (1, '', ?)").run(seal.seal('key', 'channel/key'))
  const nightly = await start()
  pass(24)
  await nightly.runIfDue()
  expect(nightly.isIncomplete()).toBe(true)
  expect(await kindsInBackup(join(folder, files()[1] ?? ''), password)).toEqual(['token', 'backup'])
})
