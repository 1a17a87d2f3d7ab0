import type * as fs from 'node:fs'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import SQLite from 'better-sqlite3'
import { expect, onTestFinished, test, vi } from 'vitest'
import { advanceClocks, saveTarget } from '../../outbound/notifications/testing/helpers.ts'
import { listenOnFreePort } from '../../testing/listen.ts'
import { eventually } from '../../testing/steward.ts'
import { openBoardWorld } from '../../boards/testing/helpers.ts'
import { sqliteConnectionOf, openDatabase } from '../store/database.ts'
import { databasePath } from '../store/files.ts'
import { createTestDirectory } from '../store/testing/data.ts'

const disk = vi.hoisted(() => ({ isFull: false }))
vi.mock('node:fs', async (original) => {
  const real = await original<typeof fs>()
  const statfsSync = (path: string) => Object.assign(real.statfsSync(path), disk.isFull ? { bavail: 0, bfree: 0 } : {})
  return { ...real, statfsSync }
})

/** All writes of the server go through prepared statements. */
function refuseWritesWhileFull() {
  const statement: SQLite.Statement = Object.getPrototypeOf(new SQLite(':memory:').prepare('select 1'))
  for (const method of ['run', 'all'] as const) {
    const real = statement[method]
    const spy = vi.spyOn(statement, method).mockImplementation(function (this: SQLite.Statement, ...args) {
      if (disk.isFull && !this.readonly) throw new SQLite.SqliteError('database or disk is full', 'SQLITE_FULL')
      return Reflect.apply(real, this, args)
    })
    onTestFinished(() => spy.mockRestore())
  }
}

test('with a full disk users sign in and read, writes name the cause, and one notification is sent', async () => {
  const received: string[] = []
  const ntfy = createServer((request, response) => {
    void text(request).then((body) => response.end(void received.push(body)))
  })
  onTestFinished(() => void ntfy.close())
  const world = await openBoardWorld()
  onTestFinished(() => world.end())
  const settings = { server: `http://127.0.0.1:${await listenOnFreePort(ntfy)}`, topic: 'home' }
  await saveTarget(world, 'target0000000000', { settings, severity: 'critical' })
  await world.saveBoard({})
  const tablet = await world.paired('Kitchen')
  refuseWritesWhileFull()
  disk.isFull = true

  const browser = world.steward.browser()
  await browser.signIn('cluster')
  expect((await browser.call('listGuests', { params: { cluster: 'cluster' } })).rows).not.toEqual([])
  for (let visits = 0; visits < 3; visits += 1) expect((await tablet.call('openBoard')).state).toBe('shown')
  expect(await browser.refusal('saveNightlyBackup', { body: { password: 'correct horse' } })).toMatchObject({
    status: 507,
    code: 'disk-full',
    message: expect.stringContaining(world.steward.dataDir),
  })
  expect(await browser.get('/readyz')).toEqual({ status: 503, text: expect.stringContaining('is full') })
  const alerts = () => received.filter((body) => body.includes('has no free space'))
  const later = (isDone: () => boolean | Promise<boolean>, what: string) =>
    eventually(async () => {
      await advanceClocks(world, 1)
      return isDone()
    }, what)
  await later(() => alerts().length > 0, 'the notification')

  disk.isFull = false
  await later(async () => (await browser.call('listNotifications')).length > 0, 'its record')
  expect(alerts()).toHaveLength(1)
  const sqlite = new SQLite(databasePath(world.steward), { readonly: true })
  expect(sqlite.prepare('select count(*) from sessions').pluck().get()).toBe(
    (await browser.call('listSessions')).length,
  )
  sqlite.close()
  expect((await tablet.call('openBoard')).state).toBe('shown')
})

test('a transaction that fills the database fails with that cause', async () => {
  const database = await openDatabase(createTestDirectory())
  onTestFinished(() => database.destroy())
  sqliteConnectionOf(database).pragma('max_page_count = 1')
  const write = database.transaction().execute((change) =>
    change
      .insertInto('settings')
      .values({ key: 'large', value: 'x'.repeat(1e6) })
      .execute(),
  )
  await expect(write).rejects.toMatchObject({ code: 'SQLITE_FULL' })
})
