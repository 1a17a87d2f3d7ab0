import type { BoardReply } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { eventually } from '../testing/steward.ts'
import { testBoardId, openBoardWorld, findLeakedDetails, testTile, type BoardWorld } from './testing/helpers.ts'

let world: BoardWorld
beforeAll(async () => {
  world = await openBoardWorld()
})
afterAll(() => world.end())

const tilesOf = (reply: BoardReply) =>
  reply.state === 'shown' ? reply.board.tiles.map(({ name, state }) => `${name}: ${state}`) : reply.state

test("a paired tablet shows the tiles' states and learns nothing else", async () => {
  const running = (await world.guests()).filter(({ state, kind }) => state === 'running' && kind === 'qemu')
  const [films, photos] = running
  await world.simulator.event('guest-power-off-inside', { vmid: photos?.vmid })
  await world.saveBoard({
    notices: [{ text: 'Maintenance tonight', from: null, until: null }],
    tiles: [
      testTile('1', 'Films', films?.id ?? ''),
      testTile('2', 'Photos', photos?.id ?? ''),
      testTile('3', 'Gone', '99999'),
    ],
  })
  const tablet = await world.paired('Kitchen')
  const reply = await eventually(async () => {
    await world.simulator.advance(10)
    const now = await tablet.call('readBoard')
    return tilesOf(now).includes('Photos: broken') && now
  }, 'the news of the stopped guest')
  expect(tilesOf(reply)).toEqual(['Films: works', 'Photos: broken', 'Gone: unknown'])

  expect(await findLeakedDetails(world, [reply])).toEqual([])
  for (const name of ['listBoards', 'listConnections', 'listNotifications'] as const)
    expect((await tablet.refusal(name)).status).toBeGreaterThanOrEqual(401)
  expect((await tablet.refusal('listGuests', { params: { cluster: 'cluster' } })).code).toBe('signed-out')
})

test('a paired tablet works after a restart, and no longer after its removal', async () => {
  const tablet = await world.paired('Hall')
  const key = tablet.cookie()
  await world.restart()
  await world.root.signIn('cluster')
  const again = world.steward.browser(key)
  expect((await again.call('openBoard')).state).toBe('shown')
  const device = (await world.root.call('listBoardDevices')).find(({ name }) => name === 'Hall')
  await world.root.call('removeBoardDevice', { params: { device: device?.id ?? '' } })
  expect((await again.refusal('readBoard')).code).toBe('signed-out')
  expect((await again.call('openBoard')).state).toBe('waiting')
})

test('a copied key locks both devices, while a lost answer does no harm', async () => {
  const tablet = await world.paired('Bath')
  const copied = tablet.cookie()
  // The answer with the next key never arrives, so the old key may be used once more.
  await world.steward.browser(copied).call('openBoard')
  expect((await tablet.call('openBoard')).state).toBe('shown')
  expect((await tablet.call('readBoard')).state).toBe('shown')
  world.steward.clock.jump(120)
  expect((await world.steward.browser(copied).call('openBoard')).state).toBe('locked')
  expect((await tablet.call('readBoard')).state).toBe('locked')
  const device = (await world.root.call('listBoardDevices')).find(({ name }) => name === 'Bath')
  expect(device).toMatchObject({ isLocked: true })
  // The administrator sees this as a problem like any other.
  await eventually(async () => {
    const { rows } = await world.root.call('listFindings', { params: { cluster: 'cluster' } })
    return rows.some(({ rule, params }) => rule === 'board-device-locked' && params['device'] === 'Bath')
  }, 'the problem')
})

test('a code is valid for fifteen minutes, and only users who may change settings can use it', async () => {
  const tablet = world.steward.browser()
  const reply = await tablet.call('openBoard')
  const body = { code: reply.state === 'waiting' ? reply.code : '', name: 'Garage', board: testBoardId }
  const auditor = world.steward.browser()
  await auditor.signIn('cluster', 'auditor@pve')
  expect((await auditor.refusal('approveBoardDevice', { body })).code).toBe('forbidden')
  world.steward.clock.jump(16 * 60)
  expect((await world.root.refusal('approveBoardDevice', { body })).code).toBe('not-found')
})

test('reads at the same time as a visit or the pairing change nothing', async () => {
  const tablet = world.steward.browser()
  const reply = await tablet.call('openBoard')
  const body = { code: reply.state === 'waiting' ? reply.code : '', name: 'Attic', board: testBoardId }
  const readBoard = () => world.steward.browser(tablet.cookie()).call('readBoard')
  await Promise.all([readBoard(), world.root.call('approveBoardDevice', { body }), readBoard(), readBoard()])
  expect((await readBoard()).state).toBe('shown')
  for (let visit = 0; visit < 5; visit += 1) {
    await Promise.all([readBoard(), tablet.call('openBoard'), readBoard(), readBoard()])
    world.steward.clock.jump(120)
    expect((await tablet.call('readBoard')).state).toBe('shown')
  }
})

test('of two administrators who edit a board, the second gets a warning, and a removed board does not return', async () => {
  const params = { board: 'other00000000000' }
  const body = { name: 'Home', locale: 'en' as const, notices: [], tiles: [] }
  const { version } = await world.root.call('saveBoard', { params, body: { ...body, version: 0 } })
  await world.root.call('saveBoard', { params, body: { ...body, name: 'Mine', version } })
  expect((await world.root.refusal('saveBoard', { params, body: { ...body, version } })).code).toBe('board-changed')
  expect((await world.root.call('listBoards')).find(({ id }) => id === params.board)?.name).toBe('Mine')
  await world.root.call('removeBoard', { params })
  const late = { ...body, version: version + 1 }
  expect((await world.root.refusal('saveBoard', { params, body: late })).code).toBe('board-changed')
})

test('an announcement disappears when its time is over', async () => {
  const now = Math.floor(world.steward.clock.now() / 1000)
  const notices = [
    { text: 'Over', from: null, until: now - 60 },
    { text: 'Tonight', from: now + 60, until: now + 3600 },
  ]
  const body = { name: 'Home', locale: 'en' as const, notices, tiles: [] }
  const { notices: shown } = await world.root.call('previewBoard', { body })
  expect(shown.map(({ text }) => text)).toEqual(['Tonight'])
})
