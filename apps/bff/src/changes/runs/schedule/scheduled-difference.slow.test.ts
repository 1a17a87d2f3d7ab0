import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { callAsRoot } from '../../../testing/steward.ts'
import { cluster, openWorldOf, type RunWorld } from '../testing/world.ts'

const hour = 3600

let world: RunWorld
beforeEach(async () => {
  world = await openWorldOf({
    nodes: [{ name: 'pve' }],
    storages: [{ id: 'local-lvm', type: 'lvmthin', content: 'images,rootdir', total: 2 ** 40, used: 0 }],
    guests: [{ vmid: 101, name: 'web', node: 'pve', run: 'stopped', config: { memory: '192' } }],
  })
})
afterEach(() => world.end())

async function schedule(runbook: string, input: object) {
  const now = Math.floor(world.steward.clock.now() / 1000)
  return (await world.start(runbook, input, { planned: { from: now + hour, until: now + 3 * hour } })).id
}
async function atItsTime(id: number) {
  world.steward.clock.jump(1.5 * hour)
  await world.root.signIn(cluster)
  return world.settled(id)
}
const edit = (args: Record<string, string>) =>
  callAsRoot(world.simulator, { method: 'PUT', path: '/nodes/pve/qemu/101/config', args })

test('a scheduled change runs although an earlier release computed its hash differently', async () => {
  const id = await schedule('guest-snapshot', { vmid: 101, name: 'later' })
  const database = new SQLite(join(world.steward.dataDir, 'steward.db'))
  const rewrite = database.prepare("update schedules set confirmed = json_set(confirmed, '$.hash', 'earlier')")
  expect(rewrite.run().changes).toBe(1)
  database.close()
  await world.restart()
  expect(await atItsTime(id)).toMatchObject({ state: 'succeeded' })
})

test('a scheduled edit runs after an edit of another setting', async () => {
  const id = await schedule('guest-config', { vmid: 101, set: { memory: '160' } })
  await edit({ cores: '3' })
  expect(await atItsTime(id)).toMatchObject({ state: 'succeeded' })
})

test('a scheduled edit asks after an edit of its own setting, and names both values', async () => {
  const id = await schedule('guest-config', { vmid: 101, set: { memory: '160' } })
  await edit({ memory: '512' })
  expect(await atItsTime(id)).toMatchObject({
    state: 'needs-attention',
    problem: { key: 'planned.setting-differs', params: { what: 'memory', before: '192', now: '512' } },
  })
})
