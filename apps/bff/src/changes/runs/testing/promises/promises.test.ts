import { afterAll, beforeAll, expect, test } from 'vitest'
import { startSimulator, type Simulator } from '@steward/testing/start-simulator'
import { seededRandom } from './draw.ts'
import { tryRenaming } from './renaming.ts'
import { tryWorld, type BrokenPromise } from './trial.ts'

/**
 * Looks for broken promises: in random worlds, the test plans the changes that forms and buttons offer. An accepted
 * plan must be carried out as promised, and a refused one must be refused by PVE too. `STEWARD_WORLDS=5000 … unit
 * promises.test` tries that many worlds, and `STEWARD_MINUTES=30` as many as fit into that time, both from
 * `STEWARD_FIRST_WORLD`; `STEWARD_WORLD=1234` repeats one.
 */
const only = process.env['STEWARD_WORLD']
const first = Number(only ?? process.env['STEWARD_FIRST_WORLD'] ?? 1000)
const count = only === undefined ? Number(process.env['STEWARD_WORLDS'] ?? 24) : 1
const minutes = Number(process.env['STEWARD_MINUTES'] ?? 0)
const timeout = 1000 * (60 + count * 20 + minutes * 60)
const changes = 6
const lanes = 4

const simulators: Simulator[] = []
beforeAll(async () => {
  simulators.push(
    ...(await Promise.all(Array.from({ length: lanes }, () => startSimulator(['--scenario', 'healthy'])))),
  )
})
afterAll(() => Promise.all(simulators.map((simulator) => simulator.stop())))

/** Tries one world after the other, as many as this share of the number or of the time allows. Returns their number. */
async function inWorlds(share: number, tryOne: (simulator: Simulator, seed: number) => Promise<void>): Promise<number> {
  const endMs = Date.now() + share * minutes * 60_000
  let next = first
  await Promise.all(
    simulators.map(async (simulator) => {
      while (next < first + share * count || Date.now() < endMs) {
        next += 1
        await tryOne(simulator, next - 1)
      }
    }),
  )
  return next - first
}

// Shows the extent of a long search.
// oxlint-disable-next-line no-console
const report = (text: string) => console.log(text)

test('an accepted plan works, and PVE would refuse a refused one', { timeout }, async () => {
  const found: (BrokenPromise & { seed: number })[] = []
  const sums = { wishes: 0, green: 0 }
  const worlds = await inWorlds(1, async (simulator, seed) => {
    const { wishes, green, broken } = await tryWorld(simulator, seededRandom(seed), changes)
    sums.wishes += wishes
    sums.green += green
    found.push(...broken.map((promise) => ({ seed, ...promise })))
  })
  report(`${worlds} worlds, ${sums.wishes} wishes, ${sums.green} green plans carried out`)
  expect(grouped(found)).toEqual([])
})

test('renaming anything changes nothing else', { timeout }, async () => {
  const found: string[] = []
  const worlds = await inWorlds(1 / 3, async (simulator, seed) => {
    const differences = await tryRenaming(simulator, seededRandom(seed))
    found.push(...differences.slice(0, 6).map((line) => `world ${seed}, ${line}`))
  })
  report(`${worlds} worlds renamed`)
  expect(found).toEqual([])
})

/** A problem that occurs in several worlds is reported once, with the first of them. */
function grouped(found: readonly (BrokenPromise & { seed: number })[]): string[] {
  const same = ({ kind, wish, what }: BrokenPromise) =>
    `${kind} ${wish.runbook}: ${what.join(' + ').replaceAll(/\d+/g, '#')}`
  return [...Map.groupBy(found, same).values()].map((broken) => {
    const { seed, kind, wish, what, user, pve } = broken.toSorted((a, b) => a.seed - b.seed)[0]!
    return `${broken.length}× ${kind} ${wish.runbook}: ${what.join(' + ')} (world ${seed}, ${user} on ${pve}, ${JSON.stringify(wish.input)})`
  })
}
