import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { FindingRow, TargetSettings } from '@steward/contracts'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { openDatabase, type Database } from '../../data/store/database.ts'
import { loadSecretCipher } from '../../data/store/secret-cipher.ts'
import { notificationStore, type NotificationStore } from '../../data/store/tables/notifications.ts'
import { createLog } from '../../runtime/log.ts'
import { testClock } from '../../testing/steward.ts'
import { DeliveryError } from './deliver.ts'
import { createNotifier, type Notifier } from './notifier.ts'
import { defaultTargetSettings, testProblem } from './testing/helpers.ts'

let directory: string
let database: Database
let store: NotificationStore
let clock: ReturnType<typeof testClock>
let findings: Map<string, FindingRow>
/** Targets that refuse messages, and their errors. */
let refusing: Map<string, (title: string) => DeliveryError | null>
let isWell: boolean
let sent: string[]

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'steward-notifier-'))
  database = await openDatabase(directory)
  store = notificationStore(database, loadSecretCipher(directory, null))
  clock = testClock()
  findings = new Map()
  refusing = new Map()
  isWell = true
  sent = []
})
afterEach(async () => {
  await database.destroy()
  rmSync(directory, { recursive: true, force: true })
})

const closed = () => new DeliveryError('503 closed')
const now = () => Math.floor(clock.now() / 1000)
const save = (id: string, more: Partial<TargetSettings> = {}) =>
  store.save({ id, choices: { ...defaultTargetSettings, name: id, ...more }, secrets: {}, origin: null })

/** `waiting`: promises that services wait for before they answer. */
const start = (waiting: Record<string, Promise<void>> = {}) =>
  createNotifier({
    clock,
    log: createLog('silent'),
    store,
    async deliver({ kind, typed }, { title }) {
      const name = typed['server'] ?? kind
      await waiting[name]
      const refusal = refusing.get(name)?.(title)
      if (refusal) throw refusal
      sent.push(`${name}: ${title}`)
      return '200 ok'
    },
    clusters: () => [
      { id: 'home', name: 'home', findings, guests: new Map(), incidents: [], isReadable: true, isFading: () => false },
    ],
    publications: async () => [],
    reports: async () => [
      { id: 'home', name: 'home', changes: { since: 0, changes: [], more: 0, problems: [], storages: [] } },
    ],
    isWell: () => isWell,
    linkOf: () => null,
  })

/** Runs one round, then advances the clock. */
async function runRound(notifier: Notifier, seconds = 120) {
  notifier.round()
  await notifier.settled()
  clock.jump(seconds)
}

const ash = (more: Partial<FindingRow> = {}): FindingRow =>
  testProblem('node-offline:node/ash', { severity: 'critical', since: now(), firstSeenAt: now(), ...more })
const setFindings = (...rows: FindingRow[]) => (findings = new Map(rows.map((row) => [row.id, row])))

test('a problem that was snoozed and then resolved is not reported, not even after a restart', async () => {
  await save('phone')
  setFindings(ash())
  await runRound(await start())
  expect(sent).toEqual(['ntfy: ash is offline'])
  const snooze = { until: now() + 86_400, reason: '', by: 'root@pam' }
  setFindings(ash({ snooze, state: 'resolved', resolvedAt: now() - 300 }))
  await runRound(await start())
  setFindings()
  await runRound(await start())
  expect(sent).toEqual(['ntfy: ash is offline'])
})

test('a new problem is not delayed by the message that another is resolved', async () => {
  await save('phone')
  setFindings(ash())
  const notifier = await start()
  await runRound(notifier)
  setFindings({ ...ash(), state: 'resolved', resolvedAt: now() - 60 })
  await runRound(notifier, 5)
  setFindings(
    testProblem('storage-filling:storage/nas', {
      since: now(),
      rule: 'storage-filling',
      params: { storage: 'nas', percent: 90 },
    }),
  )
  await runRound(notifier)
  expect(sent).toEqual(['ntfy: ash is offline', 'ntfy: Resolved: ash is offline', 'ntfy: Storage nas is 90 % full'])
})

test('a second problem is reported at once too; from the third on, problems within a minute share a message', async () => {
  await save('phone')
  const notifier = await start()
  const names = ['nas', 'usb', 'tank', 'old', 'new']
  for (let count = 1; count <= names.length; count += 1) {
    setFindings(
      ...names.slice(0, count).map((storage) =>
        testProblem(`storage-filling:storage/${storage}`, {
          since: now(),
          rule: 'storage-filling',
          params: { storage, percent: 90 },
        }),
      ),
    )
    await runRound(notifier, 5)
  }
  expect(sent).toEqual(['ntfy: Storage nas is 90 % full', 'ntfy: Storage usb is 90 % full'])
  clock.jump(60)
  await runRound(notifier)
  expect(sent.slice(2)).toEqual(['ntfy: Storage new is 90 % full · 3 problems'])
})

test('a target that fails is named until it accepts a message, also after a restart', async () => {
  await save('phone')
  refusing.set('ntfy', closed)
  setFindings(ash())
  let notifier = await start()
  const unchanged = notifier.failing()
  expect(unchanged.value).toEqual([])
  expect(notifier.failing()).toBe(unchanged)
  await runRound(notifier)
  await runRound(notifier)
  notifier = await start()
  expect(notifier.failing().value).toEqual([{ id: 'phone', name: 'phone', tries: 2, answer: '503 closed' }])
  await runRound(notifier)
  expect(notifier.failing().value).toMatchObject([{ tries: 3 }])

  refusing.clear()
  await runRound(notifier)
  expect(notifier.failing().value).toEqual([])
  expect(sent).toEqual(['ntfy: ash is offline'])
  expect(await store.list()).toMatchObject([{ state: 'sent', tries: 4 }])
})

test('after an outage without news, a message says that it is over, but not at night', async () => {
  const quiet = { from: '00:00', to: '24:00', timeZone: 'UTC' }
  await save('phone', { quiet })
  refusing.set('ntfy', closed)
  setFindings(ash())
  const notifier = await start()
  await runRound(notifier)
  refusing.clear()
  setFindings()
  await runRound(notifier)
  expect(sent).toEqual([])
  await save('phone')
  await notifier.reload()
  await runRound(notifier)
  await runRound(notifier)
  expect(sent).toEqual(['ntfy: Notifications to phone work again'])
})

test('a heartbeat is sent at its interval, as one entry, while Steward works and can reach a target', async () => {
  await save('phone')
  await save('alive', { kind: 'heartbeat', settings: { minutes: '5' } })
  const notifier = await start()
  for (let minute = 0; minute < 11; minute += 1) await runRound(notifier, 60)
  expect(sent).toEqual(['heartbeat: Heartbeat', 'heartbeat: Heartbeat', 'heartbeat: Heartbeat'])
  expect(await store.list()).toHaveLength(1)

  isWell = false
  for (let minute = 0; minute < 11; minute += 1) await runRound(notifier, 60)
  expect(sent).toHaveLength(3)

  isWell = true
  refusing.set('ntfy', closed)
  setFindings(ash())
  for (let minute = 0; minute < 30; minute += 1) await runRound(notifier, 60)
  const before = sent.length
  for (let minute = 0; minute < 11; minute += 1) await runRound(notifier, 60)
  expect(sent).toHaveLength(before)

  refusing.clear()
  for (let minute = 0; minute < 11; minute += 1) await runRound(notifier, 60)
  expect(sent.slice(before)).toContain('heartbeat: Heartbeat')
})

test('a monthly report is sent once a month to targets that want it, also after a restart, and again after a refusal', async () => {
  await save('phone', { monthly: true })
  await save('other')
  const month = 32 * 86_400
  await runRound(await start(), month)
  expect(sent).toEqual([])
  refusing.set('ntfy', closed)
  const notifier = await start()
  await runRound(notifier)
  refusing.clear()
  await runRound(notifier)
  await runRound(notifier)
  await runRound(await start())
  expect(sent).toEqual(['ntfy: Monthly report: home'])
})

test('a monthly report is not repeated when the clock is set back, nor held up by a clock that was years ahead', async () => {
  await save('phone', { monthly: true })
  const month = 32 * 86_400
  const notifier = await start()
  const reportsAfter = async (jump: number) => {
    clock.setWallClock(jump)
    for (let round = 0; round < 3; round += 1) await runRound(notifier, 1)
    return sent.splice(0).length
  }
  expect([await reportsAfter(0), await reportsAfter(month)]).toEqual([0, 1])
  expect([await reportsAfter(-month), await reportsAfter(month)]).toEqual([0, 0])
  await reportsAfter(30 * month)
  expect([await reportsAfter(-30 * month), await reportsAfter(month)]).toEqual([0, 1])
})

test('a refused report is dropped, and neither clears a failure nor delays other messages', async () => {
  await save('phone', { monthly: true })
  await runRound(await start(), 32 * 86_400)
  const calls: string[] = []
  refusing.set('ntfy', (title) => {
    calls.push(title)
    return title.startsWith('Monthly') ? new DeliveryError('200 keywords not in content', { trouble: 'form' }) : null
  })
  const notifier = await start()
  await runRound(notifier, 1)
  expect(notifier.failing().value).toEqual([])
  setFindings(ash())
  for (let minute = 0; minute < 90; minute += 1) await runRound(notifier, 60)
  expect(sent).toEqual(['ntfy: ash is offline'])
  expect(calls.filter((title) => title.startsWith('Monthly'))).toHaveLength(3)
  // This is also true after a restart.
  await runRound(await start())
  expect(sent).toHaveLength(1)
})

test('a message that a service refuses for its form is shortened, and the next one is complete again', async () => {
  await save('phone')
  const long = testProblem('guest-down:guest/1', { rule: 'guest-down-unexpectedly', params: { name: 'x'.repeat(90) } })
  refusing.set('ntfy', (title) => (title.includes('xxx') ? new DeliveryError('400 bad', { trouble: 'form' }) : null))
  setFindings(long)
  const notifier = await start()
  for (let round = 0; round < 3; round += 1) await runRound(notifier, 60)
  expect(sent).toEqual(['ntfy: 1 problem'])
  setFindings(long, ash())
  await runRound(notifier)
  expect(sent.slice(1)).toEqual(['ntfy: ash is offline'])
})

test('Steward waits for as long as a service asks, even if the target was saved again', async () => {
  await save('phone')
  let tries = 0
  refusing.set('ntfy', () =>
    (tries += 1) === 1 ? new DeliveryError('429', { trouble: 'limited', waitSec: 300 }) : null,
  )
  setFindings(ash())
  const notifier = await start()
  await runRound(notifier, 200)
  await notifier.reload()
  await runRound(notifier, 101)
  expect(tries).toBe(1)
  await runRound(notifier)
  expect(sent).toEqual(['ntfy: ash is offline'])
})

test('a browser with an expired permission is tried once, and named until it is allowed again', async () => {
  await save('tablet', { kind: 'push' })
  let tries = 0
  refusing.set('push', () => {
    tries += 1
    return new DeliveryError('410 gone', { trouble: 'gone' })
  })
  setFindings(ash())
  await runRound(await start())
  const notifier = await start()
  for (let hour = 0; hour < 5; hour += 1) await runRound(notifier, 3600)
  expect(tries).toBe(1)
  expect(notifier.failing().value).toMatchObject([{ name: 'tablet', isExpired: true }])
  refusing.clear()
  await save('tablet', { kind: 'push' })
  await notifier.reload()
  await runRound(notifier)
  expect(sent).toEqual(['push: ash is offline'])
  expect(notifier.failing().value).toEqual([])
})

test('a service that never answers delays neither the others nor the end of Steward', async () => {
  await save('slow', { kind: 'gotify' })
  await save('phone')
  setFindings(ash())
  const notifier = await start({ gotify: new Promise(() => undefined) })
  notifier.round()
  await expect.poll(() => sent).toEqual(['ntfy: ash is offline'])
  await notifier.stop()
})
