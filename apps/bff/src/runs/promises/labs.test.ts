import { afterAll, beforeAll, expect, test } from 'vitest'
import { startSimulator, type Simulator } from '../../../../../tools/start-simulator.ts'
import { drawFrom } from './draw.ts'
import type { Truth } from './kept.ts'
import { nodeWishes, offered, wishFor, worldOf, type Wish, type World } from './offers.ts'
import { enter } from './place.ts'
import { planOnly } from './planning.ts'

let simulator: Simulator
beforeAll(async () => {
  simulator = await startSimulator(['--scenario', 'healthy'])
}, 60_000)
afterAll(() => simulator.stop())

const guestOf = ({ input }: Wish, { guests }: World): number | undefined =>
  guests.find(({ vmid }) => Object.values(Object(input)).includes(vmid))?.vmid

/** Every change for each node, and for one guest of each set of settings. */
function wishesIn(world: World): Wish[] {
  const draw = drawFrom(1)
  const unlike = new Map(world.guests.map((guest) => [Object.keys(world.configs.get(guest.id) ?? {}).join(), guest]))
  const ofGuests = offered.flatMap((runbook) => {
    const wishes = [...unlike.values()].flatMap((guest) =>
      // A form can refuse what was drawn for it, so it is filled in up to three times.
      [1, 2, 3].flatMap(() => wishFor(runbook, draw, { ...world, guests: [guest] }) ?? []).slice(0, 1),
    )
    // Changes that do not concern an existing guest, such as a download, are planned once.
    return [...new Map(wishes.map((wish) => [guestOf(wish, world), wish])).values()]
  })
  return [...ofGuests, ...world.nodes.flatMap(({ name }) => nodeWishes(name, draw, world))]
}

test.each(['first-installation', 'zfs-at-home', 'two-nodes', 'small-firm', 'upgraded'])(
  'every offered change can be planned in %s',
  { timeout: 120_000 },
  async (name) => {
    await simulator.ask('/scenario', { name, speed: 200, quiet: true })
    const visitor = await enter(simulator, 'root@pam')
    const place = await visitor.look()
    const wishes = wishesIn(worldOf(place.rows, await simulator.ask<Truth>('/world')))
    const failed: string[] = []
    for (const wish of wishes) {
      const plan = await planOnly(place, wish).catch(String)
      if (plan === null || typeof plan === 'string') failed.push(`${JSON.stringify(wish)}: ${plan ?? 'refused'}`)
    }
    await visitor.leave()
    expect(failed).toEqual([])
    expect(new Set(wishes.map(({ runbook }) => runbook)).size).toBeGreaterThan(25)
  },
)
