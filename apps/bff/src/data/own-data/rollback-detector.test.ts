import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { systemClock } from '../../runtime/clock.ts'
import { createLog } from '../../runtime/log.ts'
import { createBoardDeviceService } from '../../boards/devices.ts'
import { restoreBackup } from '../store/backup/restore.ts'
import { writeBackup } from '../store/backup/write-backup.ts'
import { sqliteConnectionOf, openDatabase } from '../store/database.ts'
import { loadSecretCipher } from '../store/secret-cipher.ts'
import { auditLog } from '../store/tables/audit.ts'
import { householdBoardStore } from '../store/tables/boards.ts'
import { runStore } from '../store/tables/runs.ts'
import { createSettingsAuditor } from '../store/tables/settings-auditor.ts'
import { createTestDirectory } from '../store/testing/data.ts'
import {
  createRollbackDetector,
  type ClusterTasks,
  type RollbackDetector,
  withoutPairedDevices,
} from './rollback-detector.ts'
import { markRestored } from '../store/backup/rollback-record.ts'

async function start(dataDir: string, at: number) {
  const database = await openDatabase(dataDir)
  onTestFinished(() => database.destroy())
  const time = { at }
  const clock = { ...systemClock, now: () => time.at * 1000 }
  const seal = loadSecretCipher(dataDir, null)
  const store = householdBoardStore(database, seal)
  const devices = createBoardDeviceService({ clock, seal, store, onRollback: (names) => rollbacks.noteNewerKey(names) })
  const auditSettings = createSettingsAuditor({ clock, audit: auditLog(database) })
  const log = createLog('silent')
  const rollbacks: RollbackDetector = await createRollbackDetector({
    clock,
    log,
    database,
    auditSettings,
    unpairDevices: () => devices.unpairAll(),
    endSessions: async () => {},
    renumberSchedules: async () => {},
  })
  async function pair(name: string) {
    const { device, key } = await devices.open(undefined, '192.0.2.1')
    await devices.approve(device.code, name, 'board')
    await auditSettings('board-device-approved', { user: 'root@pam', address: '' }, name)
    return key
  }
  const visit = async (key: string) => (await devices.open(key, '192.0.2.1')).key
  function snapshot() {
    const copy = createTestDirectory()
    cpSync(dataDir, copy, { recursive: true })
    return copy
  }
  return {
    database,
    store,
    time,
    devices,
    rollbacks,
    pair,
    visit,
    snapshot,
    nextRunId: () => runStore(database).reserveId(),
  }
}

const tasksOf = (...tasks: [subject: string, startedAt: number, state?: 'failed'][]): ClusterTasks => ({
  id: 'home',
  tasks: tasks.map(([subject, startedAt, state = 'ok' as const]) => ({
    type: 'vzrollback',
    subject,
    startedAt,
    state,
  })),
  ownVmid: 120,
})

test('after a snapshot rollback a tablet is asked to pair again, without a warning about its key', async () => {
  const before = await start(createTestDirectory(), 1000)
  const key = await before.pair('Kitchen')
  const snapshot = before.snapshot()
  const newer = await before.visit(key)
  const { devices, rollbacks, pair } = await start(snapshot, 2000)
  expect((await devices.open(newer, '192.0.2.1')).device).toMatchObject({ board: null, isLocked: false })
  expect(devices.locked().value).toEqual([])
  expect(rollbacks.current()).toEqual({ cause: 'device', at: 2000, to: null, devices: ['Kitchen'] })
  const again = await pair('Kitchen')
  expect(await devices.find(newer)).toBeNull()
  expect(await devices.find(again)).toMatchObject({ name: 'Kitchen' })
})

test('a copied key is reported, also when it borrows the generation of another device', async () => {
  const { devices, rollbacks, pair, visit } = await start(createTestDirectory(), 1000)
  const copied = await pair('Kitchen')
  await visit(await visit(copied))
  let other = await pair('Hall')
  for (let visits = 0; visits < 5; visits += 1) other = await visit(other)
  expect(await devices.find(copied.replace(/[^.]+$/, other.split('.')[2] ?? ''))).toMatchObject({ isLocked: true })
  expect(devices.locked().value).toMatchObject([{ name: 'Kitchen' }])
  expect(rollbacks.current()).toBeNull()
})

test('only a new and successful rollback of its own guest counts, and only once', async () => {
  const before = await start(createTestDirectory(), 1000)
  await before.pair('Kitchen')
  await before.rollbacks.checkTasks(tasksOf(['120', 500]))
  const { devices, rollbacks, pair } = await start(before.snapshot(), 2000)
  await rollbacks.checkTasks(tasksOf(['120', 500], ['101', 1500], ['120', 1600, 'failed']))
  expect(rollbacks.current()).toBeNull()
  await rollbacks.checkTasks(tasksOf(['120', 1900]))
  expect(rollbacks.current()).toEqual({ cause: 'guest', at: 2000, to: 1000, devices: ['Kitchen'] })
  const key = await pair('Kitchen')
  await rollbacks.dismiss()
  await rollbacks.checkTasks(tasksOf(['120', 1900]))
  expect(rollbacks.current()).toBeNull()
  expect(await devices.find(key)).toMatchObject({ name: 'Kitchen' })
})

test('a tablet that was paired again stays paired when the task is found later', async () => {
  const before = await start(createTestDirectory(), 1000)
  const first = await before.pair('Kitchen')
  await before.rollbacks.checkTasks(tasksOf())
  const { devices, rollbacks, pair } = await start(before.snapshot(), 2000)
  await devices.find(await before.visit(first))
  const key = await pair('Kitchen')
  await rollbacks.checkTasks(tasksOf(['120', 1900]))
  expect(rollbacks.current()).toMatchObject({ cause: 'guest', to: 1000, devices: ['Kitchen'] })
  expect(await devices.find(key)).toMatchObject({ name: 'Kitchen' })
})

test('a restored backup says so for a week, and its tablets are no longer paired', async () => {
  const source = { dataDir: createTestDirectory(), keyFile: null }
  const key = await (await start(source.dataDir, 1000)).pair('Kitchen')
  const file = join(createTestDirectory(), 'backup')
  await writeBackup(source, { file, password: 'correct horse', isComplete: true })
  const place = { dataDir: createTestDirectory(), keyFile: null }
  const { rollback } = await restoreBackup(place, { file, passwords: async () => ['correct horse'] })
  const { time, devices, rollbacks } = await start(place.dataDir, rollback.at)
  expect(rollbacks.current()).toMatchObject({ cause: 'restore', to: 1000, devices: ['Kitchen'] })
  expect(await devices.find(key)).toBeNull()
  time.at += 7 * 86_400
  expect(rollbacks.current()).toBeNull()
})

test('a tablet that was paired again is no longer listed, but another one of the same name is', () => {
  const rollback = { cause: 'restore' as const, at: 2000, to: 1000, devices: ['Kitchen', 'Hall', 'Hall'] }
  expect(withoutPairedDevices(rollback, ['Kitchen', 'Hall', 'Garage']).devices).toEqual(['Hall'])
})

test('the ids of lost runs are not used again after a rollback or a restore', async () => {
  const source = { dataDir: createTestDirectory(), keyFile: null }
  const before = await start(source.dataDir, 1000)
  await before.rollbacks.checkTasks(tasksOf())
  const file = join(createTestDirectory(), 'backup')
  const texts = {
    cluster: '',
    input: '',
    recurring: '{}',
    user: '',
    actor: '',
    address: '',
    key: '',
    confirmed: '',
    status: '',
  }
  const numbers = { window_from: 0, must_match: 0, created_at: 0, run: await before.nextRunId() }
  await before.database
    .insertInto('schedules')
    .values({ runbook: 'restore-test', ...texts, ...numbers })
    .execute()
  await writeBackup(source, { file, password: 'correct horse', isComplete: true })
  const snapshot = before.snapshot()
  const lostId = await before.nextRunId()

  const rolledBack = await start(snapshot, 2000)
  await rolledBack.rollbacks.checkTasks(tasksOf(['120', 1900]))
  expect(await rolledBack.nextRunId()).toBeGreaterThan(lostId)

  const place = { dataDir: createTestDirectory(), keyFile: null }
  await restoreBackup(place, { file, passwords: async () => ['correct horse'] })
  const restored = await start(place.dataDir, 2000)
  const { run: reserved } = await restored.database.selectFrom('schedules').select('run').executeTakeFirstOrThrow()
  expect(reserved).toBeGreaterThan(lostId)
  expect(await restored.nextRunId()).toBeGreaterThan(reserved)
})

test('a rollback pauses the embeds that exist, and dismissing its notice confirms none', async () => {
  const { store, rollbacks } = await start(createTestDirectory(), 1000)
  const embed = { board: 'b', name: '', origins: [], keyHash: '', lastSeenAt: null }
  await store.saveEmbed({ ...embed, id: 'old', createdAt: 1 })
  await rollbacks.noteNewerKey([])
  await store.saveEmbed({ ...embed, id: 'new', createdAt: 2 })
  await rollbacks.dismiss()
  expect((await store.embeds()).map(({ isPaused }) => isPaused)).toEqual([true, false])
})

test('restored data keeps no ticket, also from a release whose backups had them', async () => {
  const sqlite = sqliteConnectionOf((await start(createTestDirectory(), 1000)).database)
  sqlite.exec("insert into kept_sign_ins values (1, 'home', 'root@pam', 0, 0, 'ticket')")
  markRestored(sqlite, 'downgrade', 1000)
  expect(sqlite.prepare('select sealed from kept_sign_ins').pluck().all()).toEqual([null])
})
