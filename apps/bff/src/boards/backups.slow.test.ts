import { afterAll, beforeAll, expect, test } from 'vitest'
import { callAsRoot, eventually, passTime } from '../testing/steward.ts'
import { openBoardWorld, boardViewOf, testTile, type BoardWorld } from './testing/helpers.ts'

let world: BoardWorld
const job = 'backup-of-two'
beforeAll(async () => {
  world = await openBoardWorld()
})
afterAll(() => world.end())

const day = 86_400
const night = (node: string, vmid: string, storage = 'nas') => ({
  method: 'POST' as const,
  path: `/nodes/${node}/vzdump`,
  args: { vmid, storage },
})

test('a tile shows the last backup, and a job is broken after a failure or a missed night', async () => {
  const [first, two] = await eventually(async () => {
    const running = (await world.guests()).filter(({ state }) => state === 'running')
    // PVE lists them in any order.
    return [...Map.groupBy(running, ({ node }) => node).values()].find((here) => here.length > 1) ?? false
  }, 'two guests of a node')
  if (!first || !two) throw new Error('too few guests run')
  await callAsRoot(world.simulator, {
    method: 'POST',
    path: '/cluster/backup',
    args: { id: job, schedule: '02:00', storage: 'nas', vmid: `${first.vmid},${two.vmid}` },
  })
  // Jobs that are created in PVE are read within half an hour.
  await passTime(world, 1800)
  const backup = { cluster: 'cluster', kind: 'backup' as const, id: job }
  await world.saveBoard({
    tiles: [testTile('1', 'Films', first.id), testTile('2', 'Backups', '', { watches: [backup] })],
  })
  const tablet = await world.paired('Kitchen')
  const until = (expected: string, after = 0) =>
    eventually(async () => {
      await world.simulator.advance(10)
      world.steward.clock.jump(10)
      const [films, backups] = boardViewOf(await tablet.call('readBoard')).tiles
      return `${backups?.state} ${(films?.backupAt ?? 0) > after}` === expected && films?.backupAt
    }, expected)

  const lastNight = Number(await until('works true'))
  // One task for both guests: only its log names them.
  await callAsRoot(world.simulator, night(first.node, `${first.vmid},${two.vmid}`))
  const at = await until('works true', lastNight)
  expect(Math.abs(Number(at) - world.steward.clock.now() / 1000)).toBeLessThan(day)

  await world.simulator.event('guest-set', { vmid: two.vmid, lock: 'migrate' })
  await callAsRoot(world.simulator, night(two.node, `${two.vmid}`))
  await until('broken true')
  await world.simulator.event('guest-set', { vmid: two.vmid, lock: null })
  await callAsRoot(world.simulator, night(two.node, `${two.vmid}`))
  await until('works true')

  await passTime(world, 2 * day)
  await until('broken true')
})
