import { afterAll, beforeAll, expect, test } from 'vitest'
import { eventually, passTime } from '../../../../testing/steward.ts'
import { openWorldOf, params, type RunWorld } from '../../testing/world.ts'
import { gib, waitForProblem } from '../safety/testing.ts'

const node = 'pve'
let world: RunWorld
beforeAll(async () => {
  world = await openWorldOf({
    nodes: [
      {
        name: node,
        disks: ['a', 'b'].map((letter) => ({
          devpath: `/dev/sd${letter}`,
          serial: letter,
          size: 500 * gib,
          pool: 'tank',
        })),
        zfs: [{ name: 'tank', size: 500 * gib, alloc: gib }],
      },
    ],
    storages: [
      { id: 'tank', type: 'zfspool', content: 'images', total: 400 * gib, config: { pool: 'tank' } },
      { id: 'dumps', type: 'dir', content: 'backup', total: 400 * gib, path: '/tank/dumps' },
    ],
    guests: [{ vmid: 100, type: 'qemu', node, config: { name: 'nas' } }],
  })
})
afterAll(() => world.end())

const poolProblems = async () =>
  (await world.root.call('listFindings', { params })).rows.filter(
    ({ rule, state }) => state === 'open' && /^(?:zfs-pool|storage-unavailable)/.test(rule),
  )

test('a missing pool is one problem, closes its directory for backups, and ends with its import', async () => {
  await passTime(world, 30)
  await world.simulator.event('zfs-pool-lose', { node, pool: 'tank' })
  await waitForProblem(world, 'zfs-pool-missing')
  await eventually(async () => {
    await passTime(world, 20)
    return (await poolProblems())[0]?.params['context'] === 'foreignWithDirectory'
  }, 'the reason, and the directory')
  expect(await poolProblems()).toMatchObject([{ params: { storages: 'dumps, tank' } }])
  expect((await world.plan('guest-backup', { vmid: 100, storage: 'dumps' })).blocked).toBe(true)

  const { id } = await world.start('zfs-pool-import', { node, pool: 'tank' }, { confirm: 'tank' })
  const { commands } = await eventually(async () => (await world.read(id)).manual, 'the command')
  for (const command of commands) await world.simulator.ask('/terminal', command)
  await eventually(async () => {
    await passTime(world, 20)
    return (await world.read(id)).state === 'succeeded' && (await poolProblems()).length === 0
  }, 'the end of the run and of the problem')
})
