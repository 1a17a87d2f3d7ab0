import os from 'node:os'
import SQLite from 'better-sqlite3'
import { expect, onTestFinished, test, vi } from 'vitest'
import { cluster, openWorld, params } from '../../changes/runs/testing/world.ts'
import { nowOf, waitForScheduleResult, saveHourly } from '../../changes/schedules/testing.ts'
import { callAsRoot, eventually } from '../../testing/steward.ts'
import { seenTasksSettingKey } from '../store/backup/rollback-record.ts'
import { databasePath } from '../store/files.ts'

test('after PVE has rolled back its guest, Steward uses new run numbers, and says so until an administrator dismisses it', async () => {
  const mac = 'bc:24:11:5e:1f:02'
  const card = { mac, internal: false, address: '192.0.2.9', netmask: '', family: 'IPv4', cidr: null } as const
  const spy = vi.spyOn(os, 'networkInterfaces').mockReturnValue({ eth0: [card] })
  onTestFinished(() => spy.mockRestore())
  const world = await openWorld('single-node')
  onTestFinished(() => world.end())
  async function post(path: string, args: Record<string, string | number> = {}) {
    await callAsRoot(world.simulator, { method: 'POST', path: `/nodes/attic/qemu${path}`, args })
    await world.simulator.advance(60)
  }
  const later = <T>(check: () => Promise<T> | T, what: string) =>
    eventually(() => {
      world.steward.clock.jump(3)
      return check()
    }, what)
  const sqlite = new SQLite(databasePath(world.steward), { readonly: true })
  await later(
    () => sqlite.prepare('select 1 from settings where key = ?').get(seenTasksSettingKey(cluster)),
    'the first tasks',
  )
  sqlite.close()
  await post('', { vmid: 900, net0: `virtio=${mac},bridge=vmbr0`, memory: 512 })
  const { id, next } = await saveHourly(world, {
    kind: 'snapshot',
    guests: { tag: 'none' },
    'keep-last': 1,
    keepDays: null,
  })
  await post('/900/snapshot', { snapname: 'before' })
  await post('/900/snapshot/before/rollback')
  await post('/900/status/start')
  // As after a real rollback, the schedule is due before Steward has noticed anything.
  const dueAt = nowOf(world)
  await world.root.call('decideRun', { params: { cluster, run: String(next?.run) }, body: { what: 'start-now' } })
  await later(async () => (await world.root.call('readSession')).session === null, 'the session to end')
  await world.root.signIn(cluster)
  expect((await waitForScheduleResult(world, id, dueAt)).run).toBeGreaterThan(1000)

  await later(async () => {
    const { rows } = await world.root.call('listFindings', { params })
    return rows.some(({ rule }) => rule === 'steward-data-rolled-back')
  }, 'the notice')
  expect((await world.root.call('readOwnData')).rollback).toMatchObject({ cause: 'guest' })
  expect((await world.root.call('readSession')).ownData?.rollback).not.toBeNull()
  await world.root.call('dismissDataNotice', { params: { notice: 'rollback' } })
  expect((await world.root.call('readSession')).ownData).toEqual({ rollback: null, hasLostSecrets: false })
})
