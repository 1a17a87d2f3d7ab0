import type { BackupHistory } from '@steward/contracts'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { cluster, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { openDatabase } from '../../data/store/database.ts'
import { backupHistoryStore } from '../../data/store/tables/backup-history.ts'
import { callAsRoot, eventually, type TestBrowser } from '../../testing/steward.ts'
import { openBackupWorld } from './testing/world.ts'

let world: RunWorld
beforeEach(async () => void (world = await openBackupWorld()))
afterEach(() => world.end())

const read = (browser: TestBrowser, query: { fresh?: '1'; vmid?: string } = { fresh: '1' }) =>
  browser.call('readBackupHistory', { params, query })
const statesOf = ({ guests }: BackupHistory, vmid: number) => {
  const { backups = [], attempts = [] } = guests.find((guest) => guest.vmid === vmid) ?? {}
  return [...backups.map(() => 'kept'), ...attempts.map(({ state }) => state)]
}
const allNightsRead = () =>
  eventually(async () => {
    world.steward.clock.jump(2)
    const history = await read(world.root)
    return statesOf(history, 102).length === 8 && history.guests.every(({ notInBackup }) => notInBackup) && history
  }, 'all nights')
async function signedIn(user: string) {
  const browser = world.steward.browser()
  await browser.signIn(cluster, user)
  return browser
}

test('all nights are known, with failures, pruned backups and removed guests, also after a restart', async () => {
  const history = await allNightsRead()
  expect(statesOf(history, 101)).toEqual([...Array(5).fill('kept'), ...Array(3).fill('pruned')])
  expect(history.guests.find(({ vmid }) => vmid === 102)).toMatchObject({
    attempts: { 0: { state: 'failed', line: 'CT is locked (snapshot)', storage: 'nas' } },
    known: { from: 0, until: null },
    notInBackup: [{ key: 'mp0', source: '/srv/media', reason: 'bind-mount' }],
  })
  expect(history.removed).toMatchObject([{ vmid: 150, isReused: false }])
  expect(history.jobs).toMatchObject([{ id: 'nightly', guests: [101, 102], keep: { 'keep-last': 5 } }])

  await world.restart()
  await world.root.signIn(cluster)
  await eventually(async () => (await read(world.root, {})).guests.length > 0, 'the guests')
  const stored = await read(world.root, {})
  expect([101, 102].map((vmid) => statesOf(stored, vmid))).toEqual([101, 102].map((vmid) => statesOf(history, vmid)))
})

test('the history of one guest equals its part of the whole, and does not replace the stored lists', async () => {
  const all = await allNightsRead()
  for (const query of [{ fresh: '1', vmid: '101' }, { vmid: '101' }] as const)
    expect(await read(world.root, query)).toMatchObject({
      guests: all.guests.filter(({ vmid }) => vmid === 101),
      removed: [],
    })
  expect(statesOf(await read(world.root, {}), 102)).toEqual(statesOf(all, 102))
  expect(await read(await signedIn('tom@pve'), { fresh: '1', vmid: '101' })).toMatchObject({ guests: [], removed: [] })
})

test('users see only the backups, logs and jobs that PVE would show them', async () => {
  await allNightsRead()
  const [auditor, owner] = [await signedIn('auditor@pve'), await signedIn('tom@pve')]
  for (const query of [{}, { fresh: '1' }] as const) {
    const audited = await read(auditor, query)
    expect(statesOf(audited, 101)).toEqual(Array(8).fill('succeeded'))
    expect(audited).toMatchObject({ removed: [], unlisted: [{ storage: 'nas', reason: 'no-right', listedAt: null }] })

    const own = await read(owner, query)
    expect(own).toMatchObject({ jobs: null, removed: [], guests: [{ vmid: 102, backups: { length: 4 } }] })
    expect(own.guests[0]?.attempts[0]).toMatchObject({ state: 'failed', line: null, upid: null })
    expect(JSON.stringify(own)).not.toMatch(/qemu-1(01|50)/)
  }
  // The owner's shorter list has not replaced the stored one.
  expect((await read(world.root, {})).removed).toHaveLength(1)
})

test('a new guest with a reused VMID has no history, and the former one is a removed guest', async () => {
  await allNightsRead()
  await callAsRoot(world.simulator, { method: 'DELETE', path: '/nodes/pve/qemu/101', args: {} })
  await world.simulator.advance(30)
  await callAsRoot(world.simulator, { method: 'POST', path: '/nodes/pve/qemu', args: { vmid: 101, name: 'other' } })
  await world.simulator.advance(30)
  const history = await eventually(async () => {
    world.steward.clock.jump(3)
    const now = await read(world.root)
    return now.removed.some(({ vmid, isReused }) => vmid === 101 && isReused) && now
  }, 'the former guest')
  expect(statesOf(history, 101)).toEqual([])
})

test('removing a cluster clears its history, so that the next one with its id does not inherit it', async () => {
  await allNightsRead()
  const database = await openDatabase(world.steward.dataDir)
  const store = backupHistoryStore(database)
  const sizes = async () => [
    (await store.tasksSince(cluster, 0)).length,
    (await store.periods(cluster)).size,
    (await store.listings(cluster)).size,
  ]
  try {
    await eventually(async () => !(await sizes()).includes(0), 'the history to be stored')
    await world.root.call('removeConnection', { params, body: { removeReader: false } })
    expect(await sizes()).toEqual([0, 0, 0])
  } finally {
    await database.destroy()
  }
})
