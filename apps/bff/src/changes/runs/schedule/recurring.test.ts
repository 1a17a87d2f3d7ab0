import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { expectEventually } from '../../../testing/expect-eventually.ts'
import { callAsRoot, guestsOf } from '../../../testing/steward.ts'
import { openScript } from '../testing/script.ts'
import { cluster, openWorldOf, params, type RunWorld } from '../testing/world.ts'

const hour = 3600

let world: RunWorld
/** The id of the first run of a schedule that starts all guests tagged "lab", every two hours from an hour from now. */
let first: number
beforeEach(async () => {
  world = await openWorldOf({
    nodes: [{ name: 'pve' }],
    storages: [{ id: 'local-lvm', type: 'lvmthin', content: 'images,rootdir', total: 2 ** 40, used: 0 }],
    guests: [
      { vmid: 101, name: 'tagged', node: 'pve', run: 'stopped', config: { tags: 'lab' } },
      { vmid: 102, name: 'plain', node: 'pve', run: 'stopped' },
    ],
  })
  const script = await openScript(world, { '/vms': 'PVEVMUser' })
  const from = Math.floor(world.steward.clock.now() / 60_000) * 60 + hour
  const planned = { from, until: from + hour }
  first = (await script.start('guest-power', { vmid: 101, action: 'start' }, { planned })).body.id
  const time = new Date(from * 1000)
  const cron = `${time.getUTCMinutes()} ${time.getUTCHours() % 2}-23/2 * * *`
  const database = new SQLite(join(world.steward.dataDir, 'steward.db'))
  database
    .prepare(
      `update schedules set recurrence = ?, selector = '{"tag":"lab"}', input = '{"action":"start"}', must_match = 0`,
    )
    .run(JSON.stringify({ cron, timeZone: 'UTC', windowSec: hour }))
  database.close()
  await world.restart()
  await world.root.signIn(cluster)
})
afterEach(() => world.end())

async function pass(hours: number) {
  world.steward.clock.jump(hours * hour)
  await world.root.signIn(cluster)
}
const runs = () => world.root.call('listRuns', { params })
const upcoming = { state: 'paused', pausedFor: 'time' }

test('each time creates an ordinary run for the guests that match then', async () => {
  await pass(1.1)
  await expectEventually(runs).toMatchObject([upcoming, { id: first, state: 'succeeded', children: { total: 1 } }])
  await callAsRoot(world.simulator, { method: 'PUT', path: '/nodes/pve/qemu/102/config', args: { tags: 'lab' } })
  await expectEventually(async () => {
    world.steward.clock.jump(5)
    return (await guestsOf(world.root, cluster)).map(({ tags }) => tags)
  }).toEqual([['lab'], ['lab']])
  await pass(2)
  await expectEventually(runs).toMatchObject([upcoming, { state: 'succeeded', children: { total: 2 } }, { id: first }])
})

test('missed times are reported once, and the schedule goes on', async () => {
  await pass(6.5)
  await expectEventually(runs).toMatchObject([
    upcoming,
    { id: first, state: 'failed', told: { key: 'planned.missed' } },
  ])
  await pass(0.6)
  await expectEventually(runs).toMatchObject([upcoming, { state: 'succeeded' }, { id: first }])
})

test('cancelling the next run skips one time', async () => {
  const { planned } = await world.read(first)
  await world.root.call('decideRun', { params: { cluster, run: String(first) }, body: { what: 'cancel' } })
  const from = (planned?.from ?? 0) + 2 * hour
  expect(await runs()).toMatchObject([
    { ...upcoming, planned: { from } },
    { id: first, state: 'cancelled' },
  ])
})
