import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { openSimulator } from '../testing/simulator.ts'
import { eventually, startSteward, type TestSteward } from '../testing/steward.ts'
import { testBoardId, boardViewOf, testTile } from './testing/helpers.ts'

/** The true state, which only the simulator knows. */
type World = {
  nodes: { name: string; power: string }[]
  guests: { vmid: number; node: string; state: string }[]
}

let simulator: Simulator
let steward: TestSteward
beforeAll(async () => {
  simulator = await openSimulator(['--scenario', 'healthy'])
  steward = await startSteward({ STEWARD_DEMO_CONTROL_URL: simulator.control })
})
afterAll(async () => {
  await steward.end()
  await simulator.stop()
})

const hour = 3600
/** Sessions end overnight. */
async function signedIn(cluster: string) {
  const root = steward.browser()
  await root.signIn(cluster)
  return root
}

test('in a week with every kind of trouble, a board never shows a broken service as working, and shows no state without a recent reading', async () => {
  let root = await signedIn('healthy')
  const body = { name: 'Home', locale: 'en' as const, notices: [], tiles: [] }
  await root.call('saveBoard', { params: { board: testBoardId }, body: { ...body, version: 0 } })
  const tablet = steward.browser()
  const waiting = await tablet.call('openBoard')
  const code = waiting.state === 'waiting' ? waiting.code : ''
  await root.call('approveBoardDevice', { body: { code, name: 'Kitchen', board: testBoardId } })
  const states = async () => boardViewOf(await tablet.call('readBoard')).tiles.map(({ state }) => state)

  const { demo } = await root.call('readSession')
  // Its thousands of guests are copies of those in "healthy".
  const scenarios = (demo?.scenarios ?? []).filter((name) => name !== 'large')
  expect(scenarios.length).toBeGreaterThan(15)
  const wrong: string[] = []
  for (const [at, scenario] of scenarios.entries()) {
    const { cluster } = await root.call('chooseScenario', { body: { scenario } })
    const world = await simulator.ask<World>('/world')
    const guests = world.guests.slice(0, 12).map(({ vmid }) => ({ id: String(vmid) }))
    const tiles = guests.map(({ id }, place) => ({
      ...testTile(String(place + 10), `Tile ${id}`, id),
      watches: [{ cluster, kind: 'guest' as const, id }],
    }))
    await root.call('saveBoard', { params: { board: testBoardId }, body: { ...body, tiles, version: at + 1 } })
    // Its token does not see any guest.
    if (scenario !== 'poor-token')
      await eventually(async () => (await states()).some((state) => state !== 'unknown'), `news of ${scenario}`)
    const isUp = (id: string) => {
      const guest = world.guests.find(({ vmid }) => String(vmid) === id)
      return guest?.state === 'running' && world.nodes.some(({ name, power }) => name === guest.node && power === 'on')
    }
    for (const [place, state] of (await states()).entries()) {
      const id = guests[place]?.id ?? ''
      if (state === 'works' && !isUp(id)) wrong.push(`${scenario}: ${id} works`)
      if (state === 'broken' && isUp(id)) wrong.push(`${scenario}: ${id} is broken`)
    }
    // For eight hours the tablet sleeps and no page is open.
    steward.clock.jump(8 * hour)
    root = await signedIn(cluster)
  }
  expect(wrong).toEqual([])

  await simulator.stop()
  steward.clock.jump(hour)
  expect(new Set(await states())).toEqual(new Set(['unknown']))
})
