import type { PressReply, TileAction } from '@steward/contracts'
import { newStepRecord } from '@steward/runbooks'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { openDatabase } from '../data/store/database.ts'
import { runStore } from '../data/store/tables/runs.ts'
import { eventually, type TestBrowser } from '../testing/steward.ts'
import {
  testBoardId,
  openBoardWorld,
  findLeakedDetails,
  testPin,
  boardViewOf,
  testTile,
  type BoardWorld,
} from './testing/helpers.ts'

let world: BoardWorld
let films: { id: string; vmid: number }
let tablet: TestBrowser
const params = { board: testBoardId, cluster: 'cluster' }
let pressed = 0
const press = (action: TileAction, typed = testPin, on = tablet, name = '1') => {
  pressed += 1
  const key = `press${String(pressed).padStart(16, '0')}`
  return on.call('pressTile', { body: { tile: `tile${name}00000000000`, action, pin: typed, key } })
}
const filmsNow = async () => {
  world.steward.clock.jump(1)
  const [first] = boardViewOf(await tablet.call('readBoard')).tiles
  if (!first) throw new Error('no tile')
  return first
}
/** Waits until Steward has read this state of the guest. */
const until = (state: string, actions: TileAction[]) =>
  eventually(async () => {
    await world.simulator.advance(10)
    const now = await filmsNow()
    return now.state === state && now.pressed === null && now.actions.join() === actions.join()
  }, `films: ${state}`)

beforeAll(async () => {
  world = await openBoardWorld()
  const running = (await world.guests()).filter(({ state, kind }) => state === 'running' && kind === 'lxc')
  const [first, second] = running
  if (!first || !second) throw new Error('too few guests run')
  films = first
  await world.saveBoard({
    pin: testPin,
    tiles: [
      testTile('1', 'Films', first.id, { actions: ['start', 'restart', 'shutdown'] }),
      testTile('2', 'Photos', second.id, { actions: [] }),
    ],
  })
  tablet = await world.paired('Kitchen')
})
afterAll(() => world.end())

test('a board without its own token can do nothing, even with the right PIN', async () => {
  expect((await filmsNow()).actions).toEqual([])
  expect(await press('restart')).toEqual({ result: 'not-now' })
})

test("a board's token may start and shut down exactly its guests", async () => {
  const [before] = await world.root.call('listBoardAccess', { params: { board: testBoardId } })
  expect(before?.state).toBe('missing')
  const { ok, results } = await world.root.call('makeBoardAccess', { params })
  expect({ ok, outcomes: results.map(({ outcome }) => outcome) }).toEqual({
    ok: true,
    outcomes: ['done', 'done', 'done', 'done'],
  })
  const [after] = await world.root.call('listBoardAccess', { params: { board: testBoardId } })
  expect(after).toMatchObject({ state: 'ready', identity: expect.stringMatching(/^steward-board@pve!/) })
  // Neither the reading token nor one of root's is used instead.
  const token = 'root@pam!all=01234567-89ab-cdef-0123-456789abcdef'
  expect((await world.root.refusal('pasteBoardToken', { params, body: { token } })).code).toBe('token-refused')
  await until('works', ['restart', 'shutdown'])
})

test('a press starts a run, and the tile shows it without any details from PVE', async () => {
  expect(await press('shutdown')).toEqual({ result: 'started' })
  expect(await filmsNow()).toMatchObject({ actions: [], pressed: { action: 'shutdown', state: 'running' } })
  await until('off', ['start'])
  expect(await press('start')).toEqual({ result: 'started' })
  await until('works', ['restart', 'shutdown'])
  const runs = await world.root.call('listRuns', { params: { cluster: 'cluster' } })
  expect(runs.map(({ user }) => user.split('!')[0])).toEqual(['steward-board@pve', 'steward-board@pve'])
  const trail = JSON.stringify(await world.root.call('listAudit', { query: {} }))
  expect(trail).toContain('Home · Films · shutdown · R-')

  const answers = [await tablet.call('openBoard'), await tablet.call('readBoard'), await press('start')]
  expect(await findLeakedDetails(world, answers)).toEqual([])
})

test('an action that the tile does not allow is refused, and stop and reset do not exist for boards', async () => {
  expect(await press('restart', testPin, tablet, '2')).toEqual({ result: 'not-now' })
  for (const action of ['stop', 'reset', 'hibernate'])
    expect(
      (
        await tablet.refusal('pressTile', {
          body: { tile: 'tile100000000000', action: action as TileAction, pin: testPin, key: 'press00000000000x' },
        })
      ).code,
    ).toBe('bad-input')
})

test('nothing happens while changes are paused', async () => {
  const freeze = (frozen: boolean) =>
    world.root.call('changeFreeze', { params: { cluster: 'cluster' }, body: { frozen, reason: 'new disks' } })
  await freeze(true)
  expect(await press('restart')).toEqual({ result: 'paused' })
  await freeze(false)
})

test("a board's run that would stop a guest is not sent, whatever its origin", async () => {
  // Like a forged record in the database: PVE would accept the call from this token.
  const database = await openDatabase(world.steward.dataDir)
  const store = runStore(database)
  const [last] = await store.recent('cluster')
  if (!last) throw new Error('no run')
  const input = { vmid: films.vmid, action: 'stop' }
  const record = {
    ...last.record,
    input,
    state: 'running' as const,
    endedAt: null,
    problem: null,
    steps: [newStepRecord('stop')],
  }
  await store.save(record)
  await database.destroy()
  await world.restart()
  await world.root.signIn('cluster')
  const run = await world.settled(record.id)
  expect(run.state).not.toBe('succeeded')
  expect(JSON.stringify(run)).toContain('A household board only starts')
  const now = (await world.guests()).find(({ id }) => id === films.id)
  expect(now?.state).toBe('running')
  tablet = world.steward.browser(tablet.cookie())
})

test('five wrong PINs lock the device, however many arrive at once, and it opens again after a while', async () => {
  const hall = await world.paired('Hall')
  const answers = await Promise.all(Array.from({ length: 12 }, (_, at) => press('restart', String(1000 + at), hall)))
  const of = (result: PressReply['result']) => answers.filter((answer) => answer.result === result).length
  expect({ wrong: of('wrong-pin'), locked: of('pin-locked') }).toEqual({ wrong: 4, locked: 8 })
  expect((await press('restart', testPin, hall)).result).toBe('pin-locked')
  world.steward.clock.jump(5 * 60 + 1)
  // One more wrong PIN locks it for twice as long.
  expect((await press('restart', '1111', hall)).result).toBe('pin-locked')
  world.steward.clock.jump(5 * 60 + 1)
  expect((await press('restart', testPin, hall)).result).toBe('pin-locked')
  world.steward.clock.jump(5 * 60)
  expect((await press('restart', testPin, hall)).result).not.toBe('pin-locked')
})

test('further PINs at a locked device write one line in the audit log, not one each', async () => {
  const porch = await world.paired('Porch')
  for (let typed = 1000; typed < 1020; typed += 1) await press('restart', String(typed), porch)
  const lines = await world.root.call('listAudit', { query: { text: 'Porch' } })
  expect(lines.filter(({ action }) => action === 'board-pin-locked')).toHaveLength(1)
})
