import { afterAll, assert, expect, test } from 'vitest'
import { saveTarget } from '../outbound/notifications/testing/helpers.ts'
import { eventually, passTime } from '../testing/steward.ts'
import { freePort } from '../testing/listen.ts'
import { boardViewOf, findLeakedDetails, openBoardWorld, testTile } from './testing/helpers.ts'
import { cluster, params } from '../changes/runs/testing/world.ts'

const world = await openBoardWorld()
afterAll(() => world.end())
const films = testTile('1', 'Films', '101')
await world.saveBoard({ tiles: [films] })
await passTime(world, 120)
let tablet = await world.paired('Kitchen')

const body = { tile: films.id, complaint: 'broken' } as const
const report = async (tile = films.id) => (await tablet.call('reportTile', { body: { ...body, tile } })).result
const shown = async () => boardViewOf(await tablet.call('readBoard')).tiles[0]?.report
const problems = async () =>
  (await world.root.call('listFindings', { params })).rows.filter(
    ({ rule, state }) => rule === 'board-tile-reported' && state === 'open',
  )
const problem = () => eventually(async () => (await problems())[0], 'the problem')

test('only a paired device reports, and only its own tiles', async () => {
  const waiting = world.steward.browser()
  await waiting.call('openBoard')
  expect((await waiting.refusal('reportTile', { body })).status).toBe(401)
  expect(await report('tile900000000000')).toBe('not-now')
})

test('a tile has one report until it is marked as seen, and a device five in an hour', async () => {
  for (let count = 0; count < 5; count++) {
    expect(await Promise.all([report(), report()])).toEqual(['reported', 'reported'])
    const { id } = await problem()
    expect(await problems()).toMatchObject([{ params: { because: 'no cause was found' } }])
    await world.root.call('markFindingSeen', { params, body: { id } })
    expect(await shown()).toBeUndefined()
    await eventually(async () => (await problems()).length === 0, 'its end')
  }
  expect(await report()).toBe('too-many')
})

test('a report keeps its cause over a restart, is not "sent" to a dead target, and ends with its repair', async () => {
  await saveTarget(world, 'target000000000001', {
    settings: { server: `http://127.0.0.1:${await freePort()}`, topic: 'home' },
  })
  await world.run('guest-power', { vmid: 101, action: 'shutdown' })
  await passTime(world, 30)
  tablet = await world.paired('Hall')
  await report()
  const { id, explanation, repairs: [repair] = [] } = await problem()
  expect(explanation?.cause?.id).toBe('guest-stopped')
  await world.restart(world.steward.clock)
  await world.root.signIn(cluster, 'root@pam')
  tablet = await world.paired('Bath')
  await passTime(world, 60)
  expect(await problem()).toMatchObject({ id, explanation })
  expect(await shown()).toMatchObject({ isSent: false, fixedAt: null })
  expect(await findLeakedDetails(world, [await shown()])).toEqual([])

  assert(repair?.kind === 'plan')
  await world.run(repair.runbook, repair.input)
  await eventually(async () => (await shown())?.fixedAt && (await problems()).length === 0, 'the repair')
  await passTime(world, 3600)
  await eventually(async () => !(await shown()), 'the end of the note')
})

test('a report ends with its tile', async () => {
  await report()
  await problem()
  await world.saveBoard({ tiles: [] })
  await passTime(world, 60)
  await eventually(async () => (await problems()).length === 0, 'its end')
  expect(await report()).toBe('not-now')
})
